package dev.pghaadvisor.web.hosts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.PlainText;

/** What a pasted text says, before any of it is interpreted. */
final class Listing {

	/** A company's inventory also lists other servers. */
	private static final int MOST = 2000;

	private static final Pattern RANGE = Pattern
		.compile("\\[([0-9]{1,4}(?=:[0-9])|[a-z](?=:[a-z])):([0-9]{1,4}|[a-z])(?::([1-9]))?\\]");

	private static final Pattern WITH_PORT = Pattern.compile("([^:]+):([0-9]{1,5})");

	static final Pattern COMMENT = Pattern.compile("(^\\s*(;|//)|(^|\\s)#).*");

	private final Map<String, ListedHost> hosts = new LinkedHashMap<>();

	private final Map<String, Set<String>> parents = new HashMap<>();

	private final Map<String, Map<String, String>> groupVariables = new HashMap<>();

	private final Set<Message> notes = new LinkedHashSet<>();

	private int mentions;

	/** Turns a heading such as "Private IP" or "PrivateIp" into {@code private_ip}. */
	static String key(String name) {
		String words = name.replaceAll("(?<=[a-z]{2})(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
		return words.replaceAll("[^\\p{L}0-9]+", "_").replaceAll("^_|_$", "");
	}

	/** Finds or adds the hosts of an Ansible pattern such as {@code db[01:03]:2222}. */
	List<ListedHost> named(String pattern, String group) {
		Matcher range = RANGE.matcher(pattern);
		if (!range.find()) {
			Matcher port = WITH_PORT.matcher(pattern);
			String label = port.matches() ? port.group(1) : pattern;
			ListedHost entry = entry(label.toLowerCase(Locale.ROOT), label, group);
			entry.put("ansible_port", port.matches() ? port.group(2) : "");
			return List.of(entry);
		}
		int radix = Character.isDigit(range.group(1).charAt(0)) ? 10 : 36;
		int step = Integer.parseInt(Objects.toString(range.group(3), "1"));
		List<ListedHost> all = new ArrayList<>();
		for (int one = Integer.parseInt(range.group(1), radix); one <= Integer.parseInt(range.group(2),
				radix); one += step) {
			String text = Integer.toString(one, radix);
			all.addAll(
					named(range.replaceFirst("0".repeat(Math.max(0, range.group(1).length() - text.length())) + text),
							group));
		}
		return all;
	}

	/** A name that appears in two rows is two hosts, so that the form reports it. */
	ListedHost row(String label, String group) {
		return entry("#" + this.mentions, label, group);
	}

	private ListedHost entry(String key, String label, String group) {
		this.mentions++;
		if (this.hosts.size() >= MOST || this.mentions > 10 * MOST) {
			throw new InvalidInputException(Message.of("hosts.too-many", PastedHosts.MOST));
		}
		ListedHost entry = this.hosts.computeIfAbsent(key,
				(absent) -> new ListedHost(label, new LinkedHashMap<>(), new LinkedHashSet<>()));
		entry.groups().addAll(Set.of("", "all", "ungrouped").contains(group) ? List.of() : List.of(group));
		return entry;
	}

	void child(String parent, String group) {
		if (!parent.equals("all") && !parent.isEmpty()) {
			this.parents.computeIfAbsent(group, (key) -> new LinkedHashSet<>()).add(parent);
		}
	}

	void groupVariable(String group, String name, String value) {
		this.groupVariables.computeIfAbsent(group, (key) -> new HashMap<>()).put(key(name), PlainText.of(value));
	}

	void note(String key, Object... arguments) {
		this.notes.add(Message.of(key, arguments));
	}

	/** Lists a line that isn't used, without its values, which could be passwords. */
	void skip(int index, String line) {
		String start = line.strip().replaceFirst("(?i)(=|(pass|secret|token|key)\\w*[ :]).*", "$1...");
		note("hosts.line-skipped", index + 1, Printable.of(start.replace('"', '\'')));
	}

	/** Says once that comments aren't read, because they often name a host's roles. */
	void noteComment(String line) {
		if (COMMENT.matcher(line).results().anyMatch((comment) -> comment.group().matches(".*[\\p{L}0-9].*"))) {
			this.notes.add(Message.of("hosts.pasted-comments"));
		}
	}

	List<Message> notes() {
		return List.copyOf(this.notes);
	}

	List<ListedHost> hosts() {
		return List.copyOf(this.hosts.values());
	}

	/** A host's groups and their parents, nearest first. */
	List<String> ancestry(ListedHost host) {
		Set<String> seen = new LinkedHashSet<>(host.groups());
		List<String> all = new ArrayList<>(seen);
		for (int index = 0; index < all.size(); index++) {
			this.parents.getOrDefault(all.get(index), Set.of()).stream().filter(seen::add).forEach(all::add);
		}
		return all;
	}

	/**
	 * The first of the variables "a|b" that the host has or inherits, or empty.
	 */
	String variable(ListedHost host, String names) {
		List<String> each = List.of(names.split("\\|"));
		Stream<String> inherited = Stream.concat(ancestry(host).stream(), Stream.of("all"))
			.flatMap((group) -> each.stream().map(this.groupVariables.getOrDefault(group, Map.of())::get));
		Stream<String> values = Stream.concat(each.stream().flatMap(host::under), inherited);
		// A Jinja expression has no value that could be used here.
		return values.filter((value) -> value != null && !value.contains("{{")).findFirst().orElse("");
	}

	Set<String> groupVariableNames() {
		return new TreeSet<>(this.groupVariables.values().stream().flatMap((one) -> one.keySet().stream()).toList());
	}

}
