package dev.pghaadvisor.web.input;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.yaml.PlainText;
import dev.pghaadvisor.yaml.YamlReader;
import tools.jackson.databind.JsonNode;

/**
 * Reads hosts from pasted text: a list, a table, /etc/hosts or an Ansible inventory. The
 * inventory validates the values.
 */
public final class PastedHosts {

	/** The form field that contains the pasted text. */
	public static final String FIELD = "hostList";

	private static final int LONGEST = 20_000;

	private static final int MOST = 50;

	/** Also matches mistyped addresses, so that they are reported as errors. */
	private static final Pattern ADDRESS = Pattern.compile("[0-9]{1,4}[.][0-9]{1,4}[.].*");

	private static final Pattern RANGE = Pattern.compile("\\[([0-9]{1,3}):([0-9]{1,3})\\]");

	/** Loopback and multicast lines in /etc/hosts. */
	private static final Pattern LOCAL = Pattern.compile("(127[.]|::1\\s|f[ef]0[0-9]::).*");

	private static final Pattern HEADING = Pattern
		.compile("(?i)(id|host|name|hostname|server|ip|address|adresse|ip-adresse)");

	private static final Set<String> VARIABLES = Set.of("ansible_host", "ansible_ssh_host", "hostname", "private_ip",
			"bind_address", "ip");

	/** Private addresses (RFC 1918). */
	private static final Pattern PRIVATE = Pattern.compile("(10|192[.]168|172[.](1[6-9]|2[0-9]|3[01]))[.].*");

	private static final int UNRELATED = 3;

	private final Map<String, Map<String, String>> hosts = new LinkedHashMap<>();

	/** Each host's position in the plan, based on its Ansible groups. */
	private final Map<String, Integer> ranks = new HashMap<>();

	private PastedHosts() {
	}

	/**
	 * Returns each host's name and address, database hosts first.
	 * @throws IllegalArgumentException if the text is too long, contains no hosts or
	 * contains too many hosts
	 */
	public static List<Map<String, String>> read(String text) {
		if (text.length() > LONGEST) {
			throw new IllegalArgumentException("The text is longer than " + LONGEST + " characters");
		}
		String plain = Normalizer.normalize(text, Normalizer.Form.NFKC).replaceAll("[\\ufeff\\u200b]", "");
		if (plain.lines().anyMatch((line) -> line.strip().startsWith("HostName "))) {
			throw new IllegalArgumentException("SSH config files aren't supported");
		}
		PastedHosts pasted = new PastedHosts();
		if (plain.lines().anyMatch((line) -> line.strip().startsWith("hosts:"))) {
			YamlReader yaml = new YamlReader();
			pasted.readGroup("", yaml.read("inventory", plain));
			if (!yaml.problems().isEmpty()) {
				throw new IllegalArgumentException(Printable.seen(yaml.problems().get(0)));
			}
		}
		else {
			pasted.readLines(plain);
		}
		return pasted.ordered();
	}

	private List<Map<String, String>> ordered() {
		// A company's inventory can also list servers that don't belong to the cluster.
		if (this.ranks.containsValue(0)) {
			this.hosts.keySet().removeIf((key) -> this.ranks.getOrDefault(key, 0) == UNRELATED);
		}
		if (this.hosts.values().stream().allMatch((host) -> "".equals(host.get("address")))) {
			throw new IllegalArgumentException("The text has no IPv4 addresses");
		}
		// Without a group, a name like witness1 or haproxy2 indicates the role.
		this.hosts.forEach((key, host) -> this.ranks.putIfAbsent(key,
				rank(host.getOrDefault("name", "").toLowerCase(Locale.ROOT).replaceFirst("[.].*", "")) % UNRELATED));
		return this.hosts.entrySet()
			.stream()
			.sorted(Comparator.comparing((host) -> this.ranks.getOrDefault(host.getKey(), 0) % UNRELATED))
			.map(Map.Entry::getValue)
			.toList();
	}

	private void readGroup(String group, JsonNode node) {
		for (Map.Entry<String, JsonNode> child : node.properties()) {
			if (child.getKey().equals("hosts")) {
				child.getValue().properties().forEach((host) -> {
					List<String> words = new ArrayList<>(List.of(host.getKey()));
					VARIABLES.stream()
						.sorted()
						.map(host.getValue()::path)
						.filter(JsonNode::isString)
						.forEach((value) -> words.add(value.asString()));
					add(group.isEmpty() ? "all" : group, words);
				});
			}
			else if (!child.getKey().equals("vars")) {
				readGroup(child.getKey(), child.getValue());
			}
		}
	}

	private void readLines(String text) {
		String group = "";
		for (String typed : text.lines().toList()) {
			String line = typed.replaceFirst("(^\\s*;|#).*", "").strip();
			if (line.startsWith("[") && line.endsWith("]")) {
				group = line;
			}
			// Sections like [all:vars] and [all:children] have no hosts.
			else if (!group.contains(":") && !LOCAL.matcher(line).matches()) {
				readLine(group, line);
			}
		}
	}

	private void readLine(String group, String line) {
		List<String> words = words(line);
		List<String> addresses = words.stream().filter(ADDRESS.asMatchPredicate()).toList();
		if (addresses.size() > 2 && !line.contains("ansible_") && words.size() % addresses.size() == 0) {
			// All hosts are on one line.
			int each = words.size() / addresses.size();
			for (int start = 0; start < words.size(); start += each) {
				add(group, words.subList(start, start + each));
			}
		}
		else if (!addresses.isEmpty() || (!words.isEmpty() && !HEADING.matcher(words.get(0)).matches())) {
			add(group, words);
		}
		else if (!words.isEmpty()) {
			// Lines above a table's header row are its title.
			this.hosts.values().removeIf((host) -> "".equals(host.get("address")));
		}
	}

	/**
	 * Splits a line into words and drops bullets, table borders and unrelated variables.
	 */
	private static List<String> words(String line) {
		List<String> words = new ArrayList<>();
		for (String word : Typed.list(line.replaceAll("[|()]|(?<=\\w):(?=[0-9]{1,3}[.])", " "))) {
			String[] pair = word.split("=", 2);
			if (pair.length == 1 || words.isEmpty()) {
				words.addAll(List.of(pair));
			}
			else if (VARIABLES.contains(pair[0])) {
				words.add(pair[1]);
			}
			words.replaceAll(PlainText::of);
			words.removeIf((one) -> one.matches("[0-9]?[^\\p{L}0-9]*"));
			if (words.size() > 2 * MOST) {
				break;
			}
		}
		return words;
	}

	private void add(String group, List<String> words) {
		Matcher range = RANGE.matcher(words.get(0));
		if (!range.find()) {
			addOne(group, words);
			return;
		}
		for (int number = Integer.parseInt(range.group(1)); number <= Integer.parseInt(range.group(2)); number++) {
			addOne(group, List.of(words.get(0).replace(range.group(), String.valueOf(number))));
		}
	}

	private void addOne(String group, List<String> words) {
		Optional<String> first = words.stream().filter(ADDRESS.asMatchPredicate()).findFirst();
		Optional<String> address = words.stream().filter(PRIVATE.asMatchPredicate()).findFirst().or(() -> first);
		// Ansible repeats a host in each of its groups. In other formats, a duplicate
		// host is reported as an error.
		String key = (group.isEmpty() && this.hosts.containsKey(words.get(0))) ? "#" + this.hosts.size() : words.get(0);
		Map<String, String> host = this.hosts.computeIfAbsent(key,
				(absent) -> new LinkedHashMap<>(Map.of("address", "")));
		address.ifPresent((found) -> host.put("address", found));
		first.filter((found) -> !first.equals(address)).ifPresent((found) -> host.put("sshAddress", found));
		words.stream()
			.filter((word) -> !ADDRESS.matcher(word).matches() && !word.matches("[0-9]+"))
			.findFirst()
			.ifPresent((name) -> host.put("name", name));
		if (!group.matches("|\\[?all\\]?")) {
			this.ranks.merge(key, rank(group.toLowerCase(Locale.ROOT)), Math::min);
		}
		if (this.hosts.size() > MOST) {
			throw new IllegalArgumentException("The text has more than " + MOST + " hosts");
		}
	}

	/**
	 * Ranks groups in the plan's host order: PostgreSQL, etcd, HAProxy, then unrelated
	 * hosts.
	 */
	private static int rank(String group) {
		if (group.matches(".*(etcd|witness|dcs).*")) {
			return 1;
		}
		if (group.matches(".*(proxy|balancer|\\blb[s0-9]*\\b).*")) {
			return 2;
		}
		return group.matches("(?!.*back).*(postgres|pg|patroni|db|database|master|primary|replica|standby).*") ? 0
				: UNRELATED;
	}

}
