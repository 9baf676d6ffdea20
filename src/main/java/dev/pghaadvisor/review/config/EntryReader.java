package dev.pghaadvisor.review.config;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.ParserException;

/**
 * Builds entries from the YAML parser's events. No objects are constructed, and an alias
 * shares its anchor's entry instead of multiplying it.
 */
final class EntryReader {

	private static final int DEEPEST = 30;

	/** Merging copies a map, so a file could multiply its size without this limit. */
	private static final int MOST_MERGES = 50;

	private static final Set<String> NULL = Set.of("~", "null", "Null", "NULL");

	/** Patroni's parser refuses any other tag, but Compose and etcd accept them. */
	private static final String KNOWN_TAG = "!|tag:yaml.org,2002:(str|int|float|bool|null|map|seq|binary|timestamp)";

	private final Passage passage;

	private final Iterator<Event> events;

	private final Map<String, Entry> anchors = new HashMap<>();

	private final boolean refusesTags;

	private int merges;

	EntryReader(Passage passage) {
		this.passage = passage;
		this.refusesTags = passage.isPatronisYaml();
		LoaderOptions limits = new LoaderOptions();
		limits.setCodePointLimit(Integer.MAX_VALUE);
		// The next file can start with comments of its own kind.
		String text = passage.lines()
			.stream()
			.map((line) -> (line.text().startsWith(";") || line.text().startsWith("!")) ? ""
					: line.text().replace('\t', ' ').replace('\u2028', ' ').replace('\u2029', ' '))
			.collect(Collectors.joining("\n"));
		this.events = new Yaml(limits).parse(new StringReader(text)).iterator();
	}

	/**
	 * @throws YAMLException if the YAML is invalid. The exception's message quotes the
	 * input
	 */
	Entry read() {
		Entry root = Entry.ABSENT;
		while (this.events.hasNext()) {
			if (this.events.next() instanceof NodeEvent node) {
				root = root.or(entry(node, this.passage.first(), 0));
			}
		}
		return root;
	}

	/** The line at which parsing failed. */
	Line lineOf(YAMLException problem) {
		return (problem instanceof MarkedYAMLException marked && marked.getProblemMark() != null)
				? line(marked.getProblemMark().getLine()) : this.passage.first();
	}

	private Line line(int index) {
		return this.passage.lines().get(Math.min(index, this.passage.lines().size() - 1));
	}

	private Entry entry(NodeEvent start, Line line, int depth) {
		String tag = (start instanceof ScalarEvent scalar) ? scalar.getTag() : null;
		boolean undefined = start instanceof AliasEvent && !this.anchors.containsKey(start.getAnchor());
		if ((undefined && !this.passage.fragment()) || (tag != null && !tag.matches(KNOWN_TAG) && this.refusesTags)) {
			throw new ParserException(null, null, "Unknown alias or tag", start.getStartMark());
		}
		if (start instanceof AliasEvent) {
			return this.anchors.getOrDefault(start.getAnchor(), Entry.ABSENT);
		}
		if (depth > DEEPEST) {
			throw new YAMLException("Nested too deeply");
		}
		Entry entry = (start instanceof ScalarEvent scalar)
				? new Entry(line, (scalar.isPlain() && NULL.contains(scalar.getValue())) ? "" : scalar.getValue(),
						!scalar.isPlain(), Map.of(), List.of())
				: collection(start instanceof MappingStartEvent, line, depth + 1);
		if (start.getAnchor() != null) {
			this.anchors.put(start.getAnchor(), entry);
		}
		return entry;
	}

	private Entry collection(boolean mapping, Line line, int depth) {
		Map<String, Entry> map = new LinkedHashMap<>();
		List<Entry> list = new ArrayList<>();
		for (Event next = this.events.next(); !(next instanceof CollectionEndEvent); next = this.events.next()) {
			Line own = line(next.getStartMark().getLine());
			Entry item = entry((NodeEvent) next, own, depth);
			Entry value = mapping ? entry((NodeEvent) this.events.next(), own, depth) : item;
			if (!mapping) {
				list.add(item);
			}
			else if (item.text().equals("<<") && this.merges++ < MOST_MERGES) {
				value.map().forEach(map::putIfAbsent);
				value.list().stream().limit(MOST_MERGES).forEach((merged) -> merged.map().forEach(map::putIfAbsent));
			}
			else {
				map.put(item.text(), value);
			}
		}
		return new Entry(line, "", false, map, list);
	}

}
