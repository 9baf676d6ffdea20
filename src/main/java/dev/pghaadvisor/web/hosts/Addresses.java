package dev.pghaadvisor.web.hosts;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.yaml.PlainText;

/**
 * Tells a host's cluster address from its others, by their variables or columns.
 *
 * @param candidates the cluster address, or several if the text doesn't say which
 * @param ssh the address or name for SSH, or empty if it is the cluster address
 */
record Addresses(List<String> candidates, String ssh) {

	private static final Pattern ADDRESS = Pattern
		.compile("(?:[a-z]+://)?(?:[\\w.-]+@)?([0-9]{1,3}(?:[.][0-9]{1,3}){3}(?:/[0-9.]{1,15})?)(?::[0-9]{1,5})?");

	static final Predicate<String> ANYWHERE = Pattern.compile("[0-9][.][0-9]{1,3}[.][0-9]{1,3}[.][0-9]").asPredicate();

	/** RFC 1918 and RFC 6598. */
	private static final Predicate<String> PRIVATE = Pattern
		.compile("^(10|192[.]168|172[.](1[6-9]|2[0-9]|3[01])|100[.](6[4-9]|[7-9][0-9]|1[01][0-9]|12[0-7]))[.]")
		.asPredicate();

	/** What a variable or column can mean, in the order in which they are tried. */
	private enum Kind {

		OTHER("ilo|idrac|drac|ipmi|bmc|oob|irmc|cimc|gateway|gw|router|netmask|mask|dns|nameservers?|ntp|vip|virtual|floating|keepalived|version|firmware|kernel|subnet|cidr|backup|storage|proxy|jump|bastion|args|peers?|primary|master|leader|upstream|listen|allowed"),
		SSH("ansible|ssh|public|pub|external|ext|extern|nat|wan|mgmt|management|admin|elastic|eip|access|\u00f6ffentliche?"),
		CLUSTER("private|priv|internal|intern|interne|int|bind|cluster|lan|local|advertise|connect|vpc|replication|patroni"),
		PLAIN("ip|ips|ipv4|ip4|ipaddr|ipaddress|addr|address|addresses|adresse|ipadresse|host|networks|addrs"),
		UNKNOWN(".*");

		private final Pattern words;

		Kind(String words) {
			this.words = Pattern.compile("(.*_)?(" + words + ")[0-9]?(_.*)?");
		}

		static Kind of(String name) {
			// NetBox calls a host's main address primary_ip.
			String key = name.replaceFirst("^primary_(ip|address).*", "ip");
			return Stream.of(values()).filter((kind) -> kind.words.matcher(key).matches()).findFirst().orElse(UNKNOWN);
		}

	}

	static boolean isAddress(String word) {
		return ADDRESS.matcher(word).matches();
	}

	/** Also matches a mistyped address, so that the form can report it. */
	static boolean resemblesAddress(String word) {
		return isAddress(word) || word.matches("[0-9]{1,4}[.][0-9]{1,4}[.].*");
	}

	static boolean isName(String word) {
		return word.matches("(?!(.*:.*:.*|[0-9a-f-]{12,}|(un)?started)$).*\\p{L}.*") && !resemblesAddress(word);
	}

	/** Returns whether a column or variable holds an address of the host. */
	static boolean isColumn(String name) {
		return !Set.of(Kind.OTHER, Kind.UNKNOWN).contains(Kind.of(name));
	}

	static Addresses of(ListedHost host) {
		List<List<String>> found = Stream.of(Kind.CLUSTER, Kind.PLAIN, Kind.SSH, Kind.UNKNOWN)
			.map((kind) -> in(host, kind))
			.toList();
		// Only a variable that names the cluster's address outranks a private one.
		List<List<String>> choices = new ArrayList<>();
		for (List<String> one : found.get(0).isEmpty() ? found : found.subList(0, 1)) {
			choices.add(one.stream().filter(PRIVATE).toList());
		}
		choices.addAll(found);
		Stream<String> typed = Stream.concat(Stream.of(host.label()),
				host.where((name) -> name.isEmpty() || isColumn(name)));
		choices.add(typed.filter(Addresses::resemblesAddress).limit(1).toList());
		List<String> candidates = choices.stream().filter((one) -> !one.isEmpty()).findFirst().orElse(List.of());
		// Ansible's own variable wins, and can be a DNS name.
		List<String> reached = new ArrayList<>(
				host.where((name) -> name.matches("ansible_(ssh_)?host|ssh_(address|host)")).toList());
		reached.addAll(in(host, Kind.SSH));
		Stream.of(host.label()).filter(Addresses::isAddress).forEach(reached::add);
		found.forEach((one) -> one.stream().filter(PRIVATE.negate()).forEach(reached::add));
		String ssh = reached.stream().filter((value) -> !value.contains("{{")).findFirst().orElse("");
		boolean same = candidates.size() == 1
				&& (candidates.get(0) + "/").startsWith(ssh.replaceFirst("/.*", "") + "/");
		return new Addresses(candidates, same ? "" : ssh);
	}

	private static List<String> in(ListedHost host, Kind kind) {
		Stream<String> values = Stream.concat(Stream.of((kind == Kind.PLAIN) ? host.label() : ""),
				host.where((name) -> Kind.of(name) == kind));
		return values.flatMap((value) -> Typed.list(value.replace('=', ' ')).stream())
			.map((word) -> ADDRESS.matcher(PlainText.of(word)))
			.filter((address) -> address.matches() && !address.group(1).matches("(127|0|255)[.].*"))
			.map((address) -> address.group(1))
			.distinct()
			.toList();
	}

}
