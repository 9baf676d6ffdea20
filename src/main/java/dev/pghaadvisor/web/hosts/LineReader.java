package dev.pghaadvisor.web.hosts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.yaml.PlainText;

import org.springframework.util.PatternMatchUtils;

/** Reads lists, /etc/hosts, INI inventories and SSH configurations. */
final class LineReader {

	/** Loopback and multicast lines in /etc/hosts. */
	private static final Pattern LOCAL = Pattern.compile("(127[.]|::1\\s|f[ef]0[0-9]::|255[.]255[.]255[.]255).*");

	private static final Pattern SECTION = Pattern.compile("\\[ *([\\p{L}_][^\\[\\]:\"]*?)(?::(vars|children))? *\\]");

	/** A heading such as "Database hosts:". */
	private static final Pattern HEADING = Pattern.compile("(\\p{L}[\\p{L}0-9 _-]*+):");

	private static final Pattern ASSIGNMENT = Pattern
		.compile("(?<![\\w.-])([A-Za-z_]\\w*+)=(\"[^\"]*\"|'[^']*'|\\{\\{.*?\\}\\}|\\S*)");

	private static final Pattern SSH_CONFIG = Pattern.compile("(?im)^\\h*hostname[ \\t=]+[\\w.%-]+\\h*$");

	/** "a 10.0.0.1, b 10.0.0.2", a bare list of addresses, or one after a title. */
	private static final Pattern SEVERAL = Pattern
		.compile("(?<host>wA|Aw|(?=.{9})(?:wAw|wwA|Aww))\\k<host>+|(?<title>w)?A{3,}");

	/** A bullet such as "- db1 (10.0.0.1): takes the writes", unlike "- use 10.0.0.1". */
	private static final Pattern BULLET = Pattern
		.compile("([-*+\\u2022]|[0-9]{1,2}[.)]) +([\\w.-]*[0-9][\\w.-]* |[\\w.-]+(:| +\\()).*");

	/** A shell variable such as DB1_HOST or DB1_IP. */
	private static final Pattern OF_HOST = Pattern.compile(
			"(?i)(?:export +)?(?<host>[a-z]\\w*?)_(?:(?:host)?_?name|host|ip|(?:ip_)?addr(?:ess)?)=(?<value>\\S+)");

	private final Listing listing;

	private final List<String> lines;

	private final boolean ansible;

	private final boolean hostsFile;

	/** The values of each host's shell variables, by the start of their names. */
	private final Map<String, List<String>> variablesByHost = new HashMap<>();

	private String group = "";

	private String kind = "";

	LineReader(Listing listing, List<String> lines) {
		this.listing = listing;
		this.lines = lines;
		this.ansible = lines.stream()
			.anyMatch((line) -> line.contains("ansible_") || SECTION.matcher(line.strip()).matches());
		this.hostsFile = lines.stream().anyMatch(LOCAL.asMatchPredicate());
	}

	void read() {
		this.lines.forEach((line) -> hostVariable(withoutComment(line)).ifPresent(
				(variable) -> this.variablesByHost.computeIfAbsent(variable.group("host"), (_) -> new ArrayList<>())
					.add(PlainText.of(variable.group("value")))));
		// CLUSTER_NAME has no address, and GATEWAY_IP neither a name nor a number.
		this.variablesByHost.entrySet()
			.removeIf((host) -> host.getValue().stream().noneMatch(Addresses::isAddress)
					|| host.getValue().size() == 1 && !host.getKey().matches(".*[0-9]"));
		for (int index = 0; index < this.lines.size(); index++) {
			this.listing.noteComment(this.lines.get(index));
			String line = withoutComment(this.lines.get(index));
			if (line.matches(".*[\\p{L}0-9].*") && !LOCAL.matcher(line).matches() && !read(line)) {
				this.listing.skip(index, line);
			}
		}
	}

	private static String withoutComment(String line) {
		return Listing.COMMENT.matcher(line).replaceFirst("").strip();
	}

	private Optional<Matcher> hostVariable(String line) {
		return Optional.of(OF_HOST.matcher(line))
			.filter((variable) -> !this.ansible && variable.matches()
					&& !Word.in(line.split("=")[0]).contains(Word.VIP));
	}

	/**
	 * Adds the host at the first of its variables. DB1_HOST and DB2_HOST form the group
	 * "db".
	 */
	private void readVariable(String prefix, List<String> values) {
		if (values.isEmpty()) {
			return;
		}
		String name = prefix.toLowerCase(Locale.ROOT);
		if (values.stream().noneMatch(Addresses::isName)) {
			values.add(name);
		}
		values.sort(Comparator.comparing(Addresses::isAddress));
		boolean statesRole = !values.contains(name) && !Purpose.ofName(name).words().isEmpty();
		add(values, Map.of(), statesRole ? name.replaceFirst("_?[0-9]+$", "") : "");
		values.clear();
	}

	/** Returns false if the text isn't an SSH configuration. */
	boolean readSshConfig() {
		List<List<String>> split = this.lines.stream()
			.map((line) -> Typed.list(line.replaceAll("#.*|=", " ")))
			.toList();
		List<List<String>> blocks = split.stream()
			.filter((words) -> words.size() > 1 && words.get(0).equalsIgnoreCase("host"))
			.toList();
		if (blocks.isEmpty() || this.lines.stream().noneMatch(SSH_CONFIG.asMatchPredicate())) {
			return false;
		}
		blocks.stream()
			.filter((words) -> !words.get(1).matches(".*[*?!].*"))
			.forEach((words) -> this.listing.named(words.get(1), ""));
		List<ListedHost> hosts = this.listing.hosts();
		for (int index = 0; index < split.size(); index++) {
			List<String> words = split.get(index);
			String keyword = (words.size() > 1) ? words.get(0).toLowerCase(Locale.ROOT) : "";
			String variable = "ansible_" + keyword.replace("name", "");
			if (keyword.matches("host|match")) {
				String[] patterns = words.stream()
					.skip(1)
					.limit(keyword.equals("host") ? 10 : 0)
					.toArray(String[]::new);
				hosts = this.listing.hosts()
					.stream()
					.filter((host) -> PatternMatchUtils.simpleMatch(patterns, host.label()))
					.toList();
			}
			else if (keyword.matches("hostname|user|port")) {
				// ssh uses the first value that applies to a host.
				hosts.forEach((host) -> host.put(variable, host.under(variable).findFirst().orElse(words.get(1))));
			}
			else if (!words.isEmpty()) {
				this.listing.skip(index, this.lines.get(index));
			}
		}
		return true;
	}

	/** Returns whether the line was used. */
	private boolean read(String line) {
		Matcher section = SECTION.matcher(line);
		if (section.matches() || HEADING.matcher(line).matches()) {
			this.group = section.matches() ? section.group(1) : line.replace(":", "");
			this.kind = section.matches() ? Objects.toString(section.group(2), "") : "";
		}
		else if (this.kind.equals("children")) {
			this.listing.child(this.group, line);
		}
		else if (this.kind.equals("vars") && line.contains("=")) {
			this.listing.groupVariable(this.group, line.split("=", 2)[0], line.split("=", 2)[1]);
		}
		else {
			return this.kind.isEmpty() && readHosts(line);
		}
		return true;
	}

	private boolean readHosts(String line) {
		String prefix = hostVariable(line).map((variable) -> variable.group("host")).orElse("");
		if (this.variablesByHost.get(prefix) instanceof List<String> values) {
			readVariable(prefix, values);
			return true;
		}
		Map<String, String> variables = new LinkedHashMap<>();
		// The first word is a name, as in db1=10.0.0.1, unless it is a known variable.
		boolean records = line.matches("(?i)(name|host|hostname)=.*");
		List<String> words = words(ASSIGNMENT.matcher(line).replaceAll((pair) -> {
			boolean host = !this.ansible && Addresses.isAddress(PlainText.of(pair.group(2)))
					&& line.matches("[\\w.-]+=.*");
			if (!records && (pair.start() == 0 || host)) {
				return Matcher.quoteReplacement(pair.group());
			}
			variables.put(pair.group(1), pair.group(2));
			return "";
		}));
		// The line's shape has an A for each address, and a w for each other word.
		String shape = words.stream()
			.map((word) -> Addresses.isAddress(word) ? "A" : "w")
			.collect(Collectors.joining());
		Matcher several = SEVERAL.matcher(shape);
		if (!this.ansible && several.matches()) {
			int each = (several.group("host") != null) ? several.group("host").length() : 1;
			boolean titled = several.group("title") != null;
			for (int start = titled ? 1 : 0; start < words.size(); start += each) {
				add(words.subList(start, start + each), Map.of(), titled ? words.get(0) : this.group);
			}
			return true;
		}
		// Prose can mention an address. Without one, only a single word is a host.
		long unknown = words.stream()
			.filter((word) -> word.matches("[\\p{L}']+") && Word.in(word).contains(Word.UNKNOWN))
			.count();
		boolean prose = unknown > 3 && !line.matches(".*(  |\t).*")
				|| words.size() > 1 && words.stream().noneMatch(Addresses::resemblesAddress);
		// The words after a listed host leave its roles open, so the form asks for them.
		boolean listed = BULLET.matcher(line).matches() && shape.matches("wAw*");
		boolean remark = words.size() > 2 && line.matches("(?i).*\\b(please|don't|not|use|is|bitte|nicht|ist) .*");
		if (!listed && (remark || !records && (words.isEmpty() || !this.ansible && prose))) {
			return false;
		}
		add(words, variables, this.group);
		return true;
	}

	private void add(List<String> words, Map<String, String> variables, String group) {
		String first = words.isEmpty() ? "" : words.get(0);
		String label = this.ansible ? first : name(words);
		boolean merged = (this.ansible || !group.isEmpty()) && !first.isEmpty();
		for (ListedHost entry : merged ? this.listing.named(label.isEmpty() ? first : label, group)
				: List.of(this.listing.row(label, group))) {
			variables.forEach(entry::put);
			for (String word : words.stream().filter((word) -> !word.equals(label)).toList()) {
				// In /etc/hosts, the words after the address are more names.
				boolean alias = Addresses.isAddress(first) && Addresses.isName(word)
						&& (this.hostsFile || word.matches(".*[0-9.].*"));
				entry.put((alias && !ListedHost.isSame(word, label)) ? "aliases" : "", word);
			}
		}
	}

	/**
	 * The first name, unless the line starts with a role, as in "Primary: db1 ADDRESS".
	 */
	private static String name(List<String> words) {
		int address = (int) words.stream().takeWhile((word) -> !Addresses.resemblesAddress(word)).count();
		for (int at = 1; at < address; at++) {
			if (isRole(words.subList(0, at)) && !isRole(words.subList(0, at + 1)) && Addresses.isName(words.get(at))) {
				return words.get(at);
			}
		}
		return words.stream().filter(Addresses::isName).findFirst().orElse("");
	}

	private static boolean isRole(List<String> words) {
		return words.stream().allMatch((word) -> word.matches("[\\p{L}+/]{2,}|[0-9]{1,2}"))
				&& !Word.in(String.join(" ", words)).contains(Word.UNKNOWN);
	}

	/** Splits a line into words, and drops bullets, numbering and table borders. */
	private static List<String> words(String line) {
		return Typed.list(line.replaceAll(
				"^[0-9]{1,2}[.)] |[|(){}=\\u2502]|->|\\[(?![0-9a-z]{1,4}:)|(?<=[\\p{L}\"'][0-9]{0,4}):(?=[0-9]{1,3}[.])",
				" "))
			.stream()
			.limit(200)
			.map((word) -> PlainText.of(word.contains("[") ? word : word.replace("]", "")))
			.filter((word) -> word.matches(".*[\\p{L}0-9].*"))
			.toList();
	}

}
