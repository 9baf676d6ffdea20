package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.questionnaire.Shown;
import org.jspecify.annotations.Nullable;

/**
 * A line that the user adds to pg_hba.conf. One invalid line stops PostgreSQL from
 * starting, so only lines that can be checked here are accepted.
 *
 * @param text the line with single spaces
 * @param from the clients' subnet, which the firewall opens, or null if the line lets no
 * host in
 */
public record OwnHbaLine(String text, @Nullable Cidr from) {

	static final String VALID = "a line such as hostssl app reporter 192.0.2.0/25 scram-sha-256";

	static List<OwnHbaLine> read(InventoryReader reader, InventoryField<List<OwnHbaLine>> field) {
		boolean authority = reader.get(InventoryFields.POSTGRESQL_SETTINGS)
			.stream()
			.anyMatch((setting) -> setting.name().equals("ssl_ca_file"));
		return FieldLines.read(reader, field, 64, VALID, (line) -> parse(line.replaceFirst("^- +", ""), authority))
			.stream()
			.distinct()
			.toList();
	}

	private static OwnHbaLine parse(String line, boolean authority) {
		if (line.matches("(?i).*(passwd|secrets?) *=.*")) {
			throw new FieldLines.Refusal("This line contains a password, which reports would show",
					"a line without a password");
		}
		List<String> words = new ArrayList<>(HbaSyntax.words(line));
		boolean local = words.get(0).equals("local");
		int method = local ? 3 : 4;
		if (!local && words.size() > 5 && Ipv4Address.isOne(words.get(4))) {
			words.set(3, words.get(3) + "/" + words.remove(4));
		}
		if (!words.get(0).matches("local|host|hostssl|hostnossl|hostgssenc") || words.size() <= method
				|| words.contains("\"") || !String.join(" ", words).matches("[ -\\[\\]-~]+")
				|| words.get(1).length() + words.get(2).length() > 300
				|| !HbaSyntax.NAMES.matcher(words.get(1)).matches()
				|| !HbaSyntax.NAMES.matcher(words.get(2)).matches()) {
			throw new IllegalArgumentException("This isn't a line for pg_hba.conf");
		}
		Cidr from = local ? null : subnet(words.get(3));
		if (from != null) {
			words.set(3, from.toString());
		}
		checkMethod(words.get(0), words.get(method), words.subList(method + 1, words.size()), authority);
		return new OwnHbaLine(String.join(" ", words), from);
	}

	private static @Nullable Cidr subnet(String address) {
		if (address.matches("127[.]0[.]0[.]1/32|::1/128")) {
			return null;
		}
		try {
			return Cidr.parseOrHost(address);
		}
		catch (IllegalArgumentException ex) {
			throw new FieldLines.Refusal(String.valueOf(ex.getMessage()),
					"an IPv4 subnet, which the firewall will open");
		}
	}

	private static void checkMethod(String type, String method, List<String> options, boolean authority) {
		if (method.equals("reject")) {
			throw new FieldLines.Refusal("The generated lines come first, so this line couldn't keep a client out",
					"narrower subnets for your applications and roles instead");
		}
		String known = HbaSyntax.METHODS.get(method);
		if (known == null) {
			throw new FieldLines.Refusal(
					method.equals("trust") ? "With trust, anyone could log in without a password"
							: "The method " + Shown.of(method) + " isn't supported",
					"one of " + String.join(", ", HbaSyntax.METHODS.keySet()));
		}
		if (!HbaSyntax.fits(type, method)) {
			throw new FieldLines.Refusal("%s doesn't work with %s".formatted(method, type), "another method");
		}
		options.stream()
			.filter((option) -> !option.matches(known + "|clientcert=verify-full"))
			.findFirst()
			.ifPresent((option) -> {
				throw new FieldLines.Refusal("The option " + Shown.of(option.replaceFirst("=.*", ""))
						+ " isn't supported with this method or value", "the line without it");
			});
		String all = String.join(" ", options);
		if (HbaSyntax.needsCertificate(method, all) && !(authority && type.equals("hostssl"))) {
			throw new FieldLines.Refusal("Client certificates need hostssl and a CA",
					"a hostssl line, and ssl_ca_file among your PostgreSQL settings");
		}
		if (method.equals("ldap") && HbaSyntax.isBadLdap(all)) {
			throw new FieldLines.Refusal("These LDAP options are incomplete or exclude each other",
					"ldapserver, and either ldapbasedn or ldapprefix and ldapsuffix");
		}
	}

	@Override
	public String toString() {
		return this.text;
	}

}
