package dev.pghaadvisor.web.hosts;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.yaml.PlainText;

/**
 * Tells a host's cluster address from its other addresses, by the names of their
 * variables or columns.
 *
 * @param candidates the cluster address. There is more than one if the text doesn't say
 * which
 * @param ssh the address or name for SSH, or empty if it is the cluster address
 */
record Addresses(List<String> candidates, String ssh) {

	private static final Pattern ADDRESS = Pattern
		.compile("(?:[a-z]+://)?(?:[\\w.-]+@)?([0-9]{1,3}(?:[.][0-9]{1,3}){3}(?:/[0-9.]{1,15})?)(?::[0-9]{1,5})?");

	private static final Pattern ANYWHERE = Pattern.compile("[0-9][.][0-9]{1,3}[.][0-9]{1,3}[.][0-9]");

	/** RFC 1918 and RFC 6598. */
	private static final Pattern PRIVATE = Pattern
		.compile("(10|192[.]168|172[.](1[6-9]|2[0-9]|3[01])|100[.](6[4-9]|[7-9][0-9]|1[01][0-9]|12[0-7]))[.].*");

	/** What a variable or column can mean, in the order in which they are tried. */
	private enum Kind {

		OTHER("ilo|idrac|drac|ipmi|bmc|oob|irmc|cimc|gateway|gw|router|netmask|mask|dns|nameservers?|ntp|vip|virtual|floating|keepalived|version|firmware|kernel|subnet|cidr|backup|storage|proxy|jump|bastion|args|peers?|primary|master|leader|upstream|listen|allowed"),
		SSH("ansible|ssh|public|pub|external|ext|extern|nat|wan|mgmt|management|admin|elastic|eip|access|\u00f6ffentliche?"),
		CLUSTER("private|priv|internal|intern|interne|int|bind|cluster|lan|local|advertise|connect|vpc|replication|patroni"),
		PLAIN("ip|ips|ipv4|ip4|ipaddr|ipaddress|addr|address|addresses|adresse|ipadresse|host|networks|addrs");

		private final Pattern words;

		Kind(String words) {
			this.words = Pattern.compile("(.*_)?(" + words + ")[0-9]?(_.*)?");
		}

		static Optional<Kind> of(String name) {
			// NetBox calls a host's main address primary_ip.
			return name.matches("primary_(ip|address).*") ? Optional.of(PLAIN)
					: Stream.of(values()).filter((kind) -> kind.words.matcher(name).matches()).findFirst();
		}

	}

	static boolean isAddress(String word) {
		return ADDRESS.matcher(word).matches();
	}

	/** Also matches a mistyped address, so that the form can report it. */
	static boolean resemblesAddress(String word) {
		return isAddress(word) || word.matches("[0-9]{1,4}[.][0-9]{1,4}[.].*");
	}

	static boolean occursIn(String line) {
		return ANYWHERE.matcher(line).find();
	}

	static boolean isName(String word) {
		return word.matches(".*\\p{L}.*") && !resemblesAddress(word)
				&& !word.matches(".*:.*:.*|[0-9a-f-]{12,}|(un)?started");
	}

	/**
	 * Returns whether a column or variable with this name holds an address of the host.
	 */
	static boolean isColumn(String name) {
		return Kind.of(name).filter((kind) -> kind != Kind.OTHER).isPresent();
	}

	static Addresses of(Listing.Entry host) {
		Map<Optional<Kind>, Set<String>> found = new HashMap<>();
		BiConsumer<Optional<Kind>, String> add = (kind, value) -> Typed.list(value.replace('=', ' '))
			.stream()
			.map(PlainText::of)
			.map(ADDRESS::matcher)
			.filter(Matcher::matches)
			.map((address) -> address.group(1))
			.filter((address) -> !address.matches("(127|0|255)[.].*"))
			.forEach((address) -> found.computeIfAbsent(kind, (key) -> new LinkedHashSet<>()).add(address));
		add.accept(Optional.of(Kind.PLAIN), host.label());
		host.values().forEach((name, values) -> values.forEach((value) -> add.accept(Kind.of(name), value)));
		Set<String> reached = found.getOrDefault(Optional.of(Kind.SSH), Set.of());
		// An Ansible variable of unknown meaning counts for less than ansible_host.
		List<String> best = Stream
			.of(Optional.of(Kind.CLUSTER), Optional.of(Kind.PLAIN), Optional.of(Kind.SSH), Optional.<Kind>empty())
			.map(found::get)
			.filter(Objects::nonNull)
			.findFirst()
			.map(List::copyOf)
			.orElseGet(() -> mistyped(host));
		List<String> all = found.entrySet()
			.stream()
			.filter((kind) -> !kind.getKey().equals(Optional.of(Kind.OTHER)))
			.flatMap((kind) -> kind.getValue().stream())
			.distinct()
			.sorted()
			.toList();
		List<String> inside = best.stream().filter(PRIVATE.asMatchPredicate()).toList();
		List<String> candidates = !inside.isEmpty() ? inside
				: (found.containsKey(Optional.of(Kind.CLUSTER)) || all.stream().noneMatch(PRIVATE.asMatchPredicate()))
						? best : all.stream().filter(PRIVATE.asMatchPredicate()).toList();
		String ssh = Stream
			.of(named(host), reached.stream(), Stream.of(host.label()).filter(Addresses::isAddress),
					all.stream().filter(PRIVATE.asMatchPredicate().negate()))
			.flatMap(Function.identity())
			.findFirst()
			.orElse("");
		return new Addresses(candidates,
				candidates.size() == 1 && candidates.get(0).replaceFirst("/.*", "").equals(ssh.replaceFirst("/.*", ""))
						? "" : ssh);
	}

	/** Ansible's own variable wins, and can be a DNS name. */
	private static Stream<String> named(Listing.Entry host) {
		return Stream.of("ansible_host", "ansible_ssh_host", "ssh_address", "ssh_host")
			.flatMap((name) -> host.values().getOrDefault(name, Set.of()).stream())
			.filter((value) -> !value.contains("{{"));
	}

	private static List<String> mistyped(Listing.Entry host) {
		return Stream
			.concat(Stream.of(host.label()),
					host.values()
						.entrySet()
						.stream()
						.filter((value) -> value.getKey().isEmpty() || isColumn(value.getKey()))
						.flatMap((value) -> value.getValue().stream()))
			.filter(Addresses::resemblesAddress)
			.limit(1)
			.toList();
	}

}
