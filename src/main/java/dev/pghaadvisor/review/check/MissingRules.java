package dev.pghaadvisor.review.check;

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
 * Writes a pg_hba rule in the form of the list that lacks it, with TLS if that list
 * requires any.
 */
final class MissingRules {

	private static final String FIRST = "# Before any reject rule:\n";

	private MissingRules() {
	}

	static String application(Setup setup, Link link) {
		return FIRST + rule(setup, member(setup, link), "<database> <user> <each proxy host or client subnet>");
	}

	static String patroni(Setup setup, Link link) {
		if (link.why().equals("login")) {
			return "password: <the same on every member>";
		}
		PatroniFile file = member(setup, link);
		String login = name(setup.managed(file, "database"), "postgres") + " "
				+ name(file.login("superuser").at("username"), "postgres");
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
		return "# Add after the replication rules that work, but before any reject rule:\n"
				+ addresses
					.map((address) -> rule(setup, file,
							"replication " + name(file.login("replication").at("username"), "<user>") + " " + address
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

	private static String name(Entry entry, String otherwise) {
		return entry.text().matches("\\w{1,63}") ? entry.text() : otherwise;
	}

}
