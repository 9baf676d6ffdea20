package dev.pghaadvisor.review.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.HbaLine;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.review.path.Link;

/**
 * Writes pg_hba rules in the form of the list that they are for.
 */
final class HbaCorrections {

	private static final String FIRST = "# Before any reject rule:\n";

	private HbaCorrections() {
	}

	static String application(Setup setup, Link link) {
		return FIRST + rule(setup, member(setup, link), "<database> <user> <each proxy host or client subnet>");
	}

	static String patroni(Setup setup, Link link) {
		if (link.why().equals("login")) {
			return "password: <the same on every member>";
		}
		PatroniFile file = member(setup, link);
		String login = plain(setup.managed(file, "database").text(), "postgres") + " "
				+ plain(file.login("superuser").at("username").text(), "postgres");
		if (link.why().equals("no-local-rule") || link.caller().text().matches("\\W*local\\s.*")) {
			return FIRST + rule(setup, file, login).replaceFirst("host(ssl)?", "local")
				.replaceFirst("(?<= postgres )\\S+$", "peer");
		}
		Address own = file.localAddress();
		return FIRST + rule(setup, file, login + " " + (own.isIp() ? own.host() : "<its own address>") + "/32");
	}

	static String replication(Setup setup, Link link, List<Address> members) {
		PatroniFile file = member(setup, link);
		if (link.why().equals("tls") && !link.caller().text().contains("hostnossl")) {
			return "# Under each member's replication login:\nsslmode: require";
		}
		Stream<String> addresses = (members.size() > 1 && members.stream().allMatch(Address::isIp))
				? members.stream().map(Address::host) : Stream.of("<each member>");
		return "# Add after the replication rules that work, but before any reject rule:\n" + addresses
			.map((address) -> rule(setup, file,
					"replication " + plain(file.login("replication").at("username").text(), "<user>") + " " + address
							+ "/32"))
			.collect(Collectors.joining("\n"));
	}

	/** The method md5 accepts both kinds of hash. */
	static String rule(Setup setup, PatroniFile file, String who) {
		Entry source = HbaLine.source(setup, file);
		List<String> rules = source.list()
			.stream()
			.limit(Upload.MAX_PARTS)
			.map((rule) -> rule.text().split("#", 2)[0].strip())
			.toList();
		return ((source.isSet() && !source.line().text().contains("pg_hba")) ? "" : "- ")
				+ (rules.stream().anyMatch((rule) -> rule.startsWith("hostssl")) ? "hostssl " : "host ") + who
				+ (rules.stream().anyMatch((rule) -> rule.endsWith("md5")) ? " md5" : " scram-sha-256");
	}

	private static PatroniFile member(Setup setup, Link link) {
		return setup.patroni()
			.stream()
			.filter((file) -> file.at("name").word().equals(link.to()))
			.findFirst()
			.orElse(setup.filesOrNone().get(0));
	}

	/**
	 * Replaces a rule for every address with rules for the hosts that connect. The method
	 * stays, because scram-sha-256 rejects roles with an MD5 hash.
	 */
	static String narrowed(Setup setup, HbaLine rule) {
		boolean trusts = rule.method().equals("trust");
		String start = (rule.line().text().strip().startsWith("host") ? "" : "- ")
				+ "%s %s %s ".formatted(plain(rule.type(), "<the same type>"),
						plain(String.join(",", rule.databases()), "<the same databases>"),
						plain(String.join(",", rule.users()), "<the same users>"));
		String end = " " + (trusts ? "scram-sha-256" : plain(rule.method(), "<the same method>"))
				+ (rule.hasOptions() ? " <the same options>" : "");
		return (trusts ? "# First give these roles and their clients a SCRAM password.\n" : "")
				+ clients(setup, rule).stream().map((client) -> start + client + end).collect(Collectors.joining("\n"));
	}

	private static List<String> clients(Setup setup, HbaLine rule) {
		boolean ipv6 = rule.address().host().contains(":");
		String single = ipv6 ? "/128" : "/32";
		// Patroni connects to its own server, and pg_rewind to the leader.
		List<String> clients = new ArrayList<>(
				List.of((ipv6 ? "::1" : "127.0.0.1") + single, "<each member>" + single));
		if (rule.address().host().equals("all")) {
			clients.add(1, "::1/128");
		}
		if (rule.databases().equals(List.of("replication"))) {
			clients.add("<each backup or standby host, or its proxy, if any>" + single);
			return clients;
		}
		// A proxy can exist although its file wasn't sent.
		clients.add((setup.haproxy().isEmpty() ? "<each proxy host, if any>" : "<each HAProxy host>") + single);
		clients.add((setup.pgbouncer().isEmpty() ? "<each pooler host, if any>" : "<each PgBouncer host>") + single);
		clients.add("<subnet of clients that connect directly>");
		return clients;
	}

	/** Anything else might need quotes or contain a secret. */
	private static String plain(String word, String otherwise) {
		return word.matches("[\\w+@,.-]{1,100}") ? word : otherwise;
	}

}
