package dev.pghaadvisor.review.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import dev.pghaadvisor.review.config.HbaLine;
import dev.pghaadvisor.review.config.Setup;

/**
 * Replaces a pg_hba rule for every address with rules for the hosts that connect. The
 * method stays, because scram-sha-256 rejects roles with an MD5 hash (PostgreSQL manual,
 * "Password Authentication").
 */
final class NarrowRules {

	private NarrowRules() {
	}

	static String of(Setup setup, HbaLine rule) {
		boolean trusts = rule.method().equals("trust");
		String start = (rule.line().text().strip().startsWith("host") ? "" : "- ") + "%s %s %s ".formatted(
				plain(rule.type(), "type"), plain(String.join(",", rule.databases()), "databases"),
				plain(String.join(",", rule.users()), "users"));
		String end = " " + (trusts ? "scram-sha-256" : plain(rule.method(), "method"))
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
	private static String plain(String word, String meaning) {
		return word.matches("[\\w+@,.-]{1,100}") ? word : "<the same " + meaning + ">";
	}

}
