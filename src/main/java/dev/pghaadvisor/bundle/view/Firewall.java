package dev.pghaadvisor.bundle.view;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.InboundRule;

/**
 * A host's inbound firewall rules in nftables syntax. The nftables table ignores ports
 * that are open to all.
 */
public final class Firewall {

	private Firewall() {
	}

	static List<Rule> rules(List<InboundRule> rules) {
		return rules.stream().filter((rule) -> !rule.anywhere()).map(Firewall::rule).toList();
	}

	private static Rule rule(InboundRule rule) {
		String sources = "ip saddr " + rule.sources().stream().collect(Collectors.joining(", ", "{ ", " }"));
		String what = rule.protocol().equals("vrrp") ? "meta l4proto 112" : "tcp dport " + rule.port();
		return new Rule(sources + " " + what, rule.purpose().english());
	}

	/**
	 * The arguments of {@code ufw allow}, as {@code ufw show added} prints them. SSH has
	 * no sources, so its rules stay the user's.
	 */
	static List<String> forUfw(List<InboundRule> rules) {
		return rules.stream().flatMap(Firewall::forUfw).distinct().toList();
	}

	private static Stream<String> forUfw(InboundRule rule) {
		String what = rule.protocol().equals("vrrp") ? " proto vrrp" : " to any port " + rule.port() + " proto tcp";
		return rule.sources().stream().map((source) -> "from " + source.replaceFirst("/32$", "") + what);
	}

	/** The restricted TCP ports, formatted for an nftables set. */
	static String guardedPorts(List<InboundRule> rules, Set<Integer> local) {
		return Stream
			.concat(rules.stream()
				.filter((rule) -> !rule.anywhere() && rule.protocol().equals("tcp"))
				.map(InboundRule::port), local.stream().filter((port) -> port > 0))
			.map(String::valueOf)
			.distinct()
			.collect(Collectors.joining(", "));
	}

	/**
	 * A rule that accepts packets.
	 *
	 * @param match the match expression, in nftables syntax
	 * @param purpose the rule's comment
	 */
	public record Rule(String match, String purpose) {
	}

}
