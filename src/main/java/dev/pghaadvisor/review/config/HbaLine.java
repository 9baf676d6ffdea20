package dev.pghaadvisor.review.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;

/**
 * A rule in {@code pg_hba}.
 *
 * @param prefix the length of the address's prefix, or -1 for a name
 */
public record HbaLine(Line line, String type, List<String> databases, List<String> users, Address address, int prefix,
		String method, boolean hasOptions) {

	/** The rules for connections over the network. */
	public static List<HbaLine> of(Entry source) {
		return all(source).filter((rule) -> !rule.type.equals("local")).toList();
	}

	public static Stream<HbaLine> all(Entry source) {
		return source.list().stream().flatMap((entry) -> parse(entry).stream());
	}

	/**
	 * The rules in effect for a member. Patroni overwrites pg_hba.conf with its own list,
	 * unless {@code hba_file} is set.
	 */
	public static Entry source(Setup setup, PatroniFile file) {
		Entry sent = setup.companions().rules(file);
		Entry first = file.at("bootstrap/pg_hba");
		// An excerpt adds to the rules of the bootstrap.
		Entry edited = (first.isSet() && setup.companions().isExcerpt(sent)) ? new Entry(sent.line(), "", false,
				Map.of(), Stream.concat(first.list().stream(), sent.list().stream()).toList()) : sent.or(first);
		return setup.managed(file, "parameters/hba_file").isSet() ? sent : setup.managed(file, "pg_hba").or(edited);
	}

	/** Returns whether a rule that a list lacks really is absent. */
	public static boolean isWhole(Setup setup, PatroniFile file, Entry rules) {
		if (rules == setup.shared().at("postgresql/pg_hba")) {
			return setup.shared().whole();
		}
		if (rules == file.at("postgresql/pg_hba")) {
			return !file.fragment();
		}
		return !setup.companions().isExcerpt(rules) && (rules != file.at("bootstrap/pg_hba")
				|| (!file.fragment() && !setup.companions().unread().contains(ConfigTopic.HBA)));
	}

	private static Optional<HbaLine> parse(Entry entry) {
		Directive rule = Directive.of(entry.line().with(entry.text().replaceAll(",\\s+", ",")), "#");
		if (rule.word(0).equals("local")) {
			return Optional.of(new HbaLine(entry.line(), "local", List.of(rule.word(1).split(",")),
					List.of(rule.word(2).split(",")), Address.of(""), 0, rule.word(3), rule.words().size() > 4));
		}
		if (!rule.word(0).startsWith("host") || rule.words().size() < 5) {
			return Optional.empty();
		}
		String[] network = rule.word(3).split("/", 2);
		long mask = Address.of(rule.word(4)).bits();
		int prefix = (mask >= 0) ? Long.bitCount(mask) : rule.word(3).equals("all") ? 0
				: (network.length == 2 && network[1].matches("\\d{1,3}")) ? Integer.parseInt(network[1]) : -1;
		return Optional.of(new HbaLine(entry.line(), rule.word(0), List.of(rule.word(1).split(",")),
				List.of(rule.word(2).split(",")), Address.of(network[0]), prefix, rule.word((mask >= 0) ? 5 : 4),
				rule.words().size() > ((mask >= 0) ? 6 : 5)));
	}

	public boolean isLoopback() {
		return (this.address.isLoopback() && this.prefix != 0) || this.address.host().equals("samehost");
	}

	public boolean rejects() {
		return this.method.equals("reject");
	}

	/** Returns whether this rule covers the whole network of a later one. */
	public boolean hides(HbaLine later) {
		return this.prefix <= later.prefix && covers(later.address).orElse(false);
	}

	/** The database {@code all} doesn't include replication. */
	public boolean isForReplication(String user) {
		return this.databases.contains("replication") && isForUser(user);
	}

	public boolean isFor(String database, String user) {
		return isForUser(user) && this.databases.stream()
			.anyMatch((one) -> one.equals("all") || one.equals(database)
					|| (one.matches("same(user|role)") && database.equals(user)));
	}

	private boolean isForUser(String user) {
		return user.isEmpty() || Address.isPlaceholder(user) || this.users.stream()
			.anyMatch((one) -> one.equals("all") || one.equals(user) || one.matches("[+@/<$].*"));
	}

	/** Returns whether the rule covers an IPv4 address, or empty if a name hides it. */
	public Optional<Boolean> covers(Address member) {
		if (member.host().contains(":") && !isLoopback()) {
			return Optional.empty();
		}
		if (this.address.host().contains(":") || (this.isLoopback() && !member.isLoopback())) {
			return Optional.of(false);
		}
		if (this.prefix == 0) {
			return Optional.of(true);
		}
		return (this.address.bits() < 0 || this.prefix < 0 || this.prefix > 32 || !member.isIp()) ? Optional.empty()
				: Optional.of((this.address.bits() ^ member.bits()) >> (32 - this.prefix) == 0);
	}

}
