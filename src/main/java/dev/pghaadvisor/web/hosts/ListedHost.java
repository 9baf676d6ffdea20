package dev.pghaadvisor.web.hosts;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.yaml.PlainText;

/**
 * One host of a {@link Listing}.
 *
 * @param label what the text calls the host, which can be its address
 * @param values the values by {@link Listing#key}, which is empty for loose words
 */
record ListedHost(String label, Map<String, Set<String>> values, Set<String> groups) {

	/** Beside another column of names, a "host" or "node" is usually the hypervisor. */
	private static final List<Pattern> NAMES = Stream
		.of("(vm|guest|virtual_machine)s?(_?name)?",
				"((host|server|node|machine|instance|computer|rechner|member|device)s?_?)?name",
				"(server|machine|instance|computer|rechner|member|device)s?|fqdn", "(host|node)s?")
		.map(Pattern::compile)
		.toList();

	private static final Pattern NO_NAME = Pattern
		.compile(".*(pass|secret|token|key|hypervisor|esx|proxmox|pve|hyper_?v|xen|kvm|physical).*|" + Mentions.ROLE);

	void put(String name, String value) {
		if (!PlainText.of(value).isEmpty()) {
			this.values.computeIfAbsent(Listing.key(name), (key) -> new LinkedHashSet<>()).add(PlainText.of(value));
		}
	}

	Stream<String> under(String name) {
		return this.values.getOrDefault(name, Set.of()).stream();
	}

	Stream<String> where(Predicate<String> name) {
		return this.values.keySet().stream().filter(name).flatMap(this::under);
	}

	String name() {
		List<String> names = new ArrayList<>(List.of(this.label));
		NAMES.forEach((column) -> where(column.asMatchPredicate()).forEach(names::add));
		names.removeIf((value) -> value.matches("(?i)yes|no|ja|nein|true|false"));
		where(NO_NAME.asMatchPredicate().negate()).limit(this.label.isEmpty() ? 2 : 0).forEach(names::add);
		return names.stream().filter(Addresses::isName).findFirst().orElse("");
	}

	/** Returns whether two names only differ in their domain. */
	static boolean isSame(String name, String other) {
		return name.replaceFirst("[.].*", "").equalsIgnoreCase(other.replaceFirst("[.].*", ""));
	}

	boolean isNamedIn(String column, String name) {
		return NAMES.stream().anyMatch((one) -> one.matcher(column).matches())
				&& under(column).noneMatch((value) -> Addresses.isName(value) && !isSame(value, name));
	}

}
