package dev.pghaadvisor.review.config;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A YAML value with the line of its key.
 *
 * @param text a scalar's text, or empty
 */
public record Entry(Line line, String text, boolean quoted, Map<String, Entry> map, List<Entry> list) {

	public static final Entry ABSENT = of(Line.NONE, "");

	private static final int DEEPEST = 30;

	private static final Set<String> TRUE = Set.of("on", "true", "yes", "1");

	private static final Set<String> FALSE = Set.of("off", "false", "no", "0");

	private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");

	static Entry of(Line line, String text) {
		return new Entry(line, text, false, Map.of(), List.of());
	}

	/**
	 * Composes the YAML without constructing objects, so that tags have no effect.
	 * @throws YAMLException if it is invalid. The exception's message quotes the input
	 */
	static Entry parse(Passage passage) {
		LoaderOptions limits = new LoaderOptions();
		limits.setNestingDepthLimit(DEEPEST);
		limits.setCodePointLimit(Integer.MAX_VALUE);
		// The next file can start with comments of its own kind.
		String text = passage.lines()
			.stream()
			.map((line) -> line.text().matches("[;!].*") ? "" : line.text().replaceAll("[\t\u2028\u2029]", " "))
			.collect(Collectors.joining("\n"));
		Node root = new Yaml(limits).compose(new StringReader(text));
		return (root != null) ? convert(root, passage.first(), passage, new IdentityHashMap<>()) : ABSENT;
	}

	/** Aliases share their anchor's entry, so they can neither multiply nor recur. */
	private static Entry convert(Node node, Line line, Passage passage, Map<Node, Entry> seen) {
		if (node instanceof ScalarNode scalar) {
			return new Entry(line, scalar.getTag().equals(Tag.NULL) ? "" : scalar.getValue(), !scalar.isPlain(),
					Map.of(), List.of());
		}
		Entry earlier = seen.putIfAbsent(node, ABSENT);
		if (earlier != null) {
			return earlier;
		}
		Map<String, Entry> map = new LinkedHashMap<>();
		List<Entry> list = new ArrayList<>();
		if (node instanceof SequenceNode sequence) {
			sequence.getValue()
				.forEach((item) -> list
					.add(convert(item, lineOf(item.getStartMark().getLine(), passage), passage, seen)));
		}
		else if (node instanceof MappingNode mapping) {
			for (NodeTuple pair : mapping.getValue()) {
				String key = (pair.getKeyNode() instanceof ScalarNode scalar) ? scalar.getValue() : "";
				Entry value = convert(pair.getValueNode(), lineOf(pair.getKeyNode().getStartMark().getLine(), passage),
						passage, seen);
				if (key.equals("<<")) {
					value.map.forEach(map::putIfAbsent);
				}
				else {
					map.put(key, value);
				}
			}
		}
		Entry entry = new Entry(line, "", false, map, list);
		seen.put(node, entry);
		return entry;
	}

	static Line lineOf(int index, Passage passage) {
		return passage.lines().get(Math.min(index, passage.lines().size() - 1));
	}

	/** Follows a path such as {@code bootstrap/dcs/ttl}. */
	public Entry at(String path) {
		Entry entry = this;
		for (String key : path.split("/")) {
			entry = entry.map.getOrDefault(key, ABSENT);
		}
		return entry;
	}

	public Entry or(Entry other) {
		return isPresent() ? this : other;
	}

	public boolean isPresent() {
		return this.line.number() > 0;
	}

	public boolean isSet() {
		return !this.text.isEmpty() || !this.map.isEmpty() || !this.list.isEmpty();
	}

	public String word() {
		return this.text.strip().toLowerCase(Locale.ROOT);
	}

	public boolean isOn() {
		return TRUE.contains(word());
	}

	public boolean isOff() {
		return FALSE.contains(word());
	}

	public long number(long otherwise) {
		return NUMBER.matcher(word()).matches() ? Long.parseLong(word()) : otherwise;
	}

	/** Reads a list or a comma-separated string. */
	public List<Address> addresses() {
		return Stream.concat(Stream.of(this), this.list.stream())
			.flatMap((one) -> Address.all(one.text).stream())
			.toList();
	}

	@Override
	public String toString() {
		return this.line.toString();
	}

}
