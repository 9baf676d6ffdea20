package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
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

	static final Message VALID = Message.of("valid.hba");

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
			throw new FieldLines.Refusal(Message.of("field.hba.password"), Message.of("valid.hba.no-password"));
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
			throw new InvalidInputException(Message.of("field.hba.no-line"));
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
			throw new FieldLines.Refusal(InvalidInputException.reasonOf(ex), Message.of("valid.hba.subnet"));
		}
	}

	private static void checkMethod(String type, String method, List<String> options, boolean authority) {
		if (method.equals("reject")) {
			throw new FieldLines.Refusal(Message.of("field.hba.reject"), Message.of("valid.hba.narrower"));
		}
		String known = HbaSyntax.METHODS.get(method);
		if (known == null) {
			throw new FieldLines.Refusal(
					method.equals("trust") ? Message.of("field.hba.trust")
							: Message.of("field.hba.method", Shown.of(method)),
					Message.of("valid.one-of", String.join(", ", HbaSyntax.METHODS.keySet())));
		}
		if (!HbaSyntax.fits(type, method)) {
			throw new FieldLines.Refusal(Message.of("field.hba.unfit", method, type),
					Message.of("valid.hba.other-method"));
		}
		options.stream()
			.filter((option) -> !option.matches(known + "|clientcert=verify-full"))
			.findFirst()
			.ifPresent((option) -> {
				throw new FieldLines.Refusal(Message.of("field.hba.option", Shown.of(option.replaceFirst("=.*", ""))),
						Message.of("valid.hba.no-option"));
			});
		String all = String.join(" ", options);
		if (HbaSyntax.needsCertificate(method, all) && !(authority && type.equals("hostssl"))) {
			throw new FieldLines.Refusal(Message.of("field.hba.certificates"), Message.of("valid.hba.certificates"));
		}
		if (method.equals("ldap") && HbaSyntax.isBadLdap(all)) {
			throw new FieldLines.Refusal(Message.of("field.hba.ldap"), Message.of("valid.hba.ldap"));
		}
	}

	@Override
	public String toString() {
		return this.text;
	}

}
