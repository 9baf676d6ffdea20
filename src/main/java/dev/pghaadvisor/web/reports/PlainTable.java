package dev.pghaadvisor.web.reports;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.store.Snapshot;
import tools.jackson.databind.JsonNode;

import org.springframework.util.StringUtils;

/**
 * A list in a report's stored JSON as plain text, for what an older report's documents
 * lack.
 *
 * @param title the message key of the heading
 * @param rows the texts of each entry, the first of which names it
 */
public record PlainTable(String title, List<List<String>> rows) {

	private static final Source SIZES = new Source("tabs.other-sizes-fit", "sizes",
			"name total outage loss availability more");

	private static final Source REPLAY = new Source("replay.title-in-report", "replay.sides",
			"conclusion tracks.client+result");

	private static final Source ANSWERS = new Source("tabs.answers", "answers", "question answer meaning");

	private static final List<Source> ALL = List.of(
			new Source("body.why-there-no", "blockers", "message because change sources.title"),
			new Source("body.why-there-no", "missing", ""),
			new Source("alternatives.what-do", "alternatives.notices", "message because change sources.title"),
			new Source("tabs.other-sizes-fit", "alternatives.setups", "name outage loss"),
			new Source("body.what-would-change", "changes", "words merged outcome"),
			new Source("body.next-steps", "steps", ""),
			new Source("tabs.risks", "warnings", "message because change sources.title"),
			new Source("tabs.reasons", "reasons", "because effect answers sources.title"),
			new Source("plain.near-misses", "nearMisses", "because missing"),
			new Source("tabs.failures", "sides", "title whose measured forecasts.title+clientSees+how+evidence"),
			REPLAY, SIZES, new Source("tabs.machines", "machines", "name address roles"),
			new Source("tabs.ports", "ports", "port from to purpose"),
			new Source("tabs.settings", "settings", "name value because"), ANSWERS);

	static List<PlainTable> all(Snapshot report) {
		return read(ALL, report);
	}

	/** What report-details.md leaves out. */
	static List<PlainTable> besideDetails(Snapshot report) {
		return read(List.of(REPLAY, SIZES, ANSWERS), report);
	}

	private static List<PlainTable> read(List<Source> sources, Snapshot report) {
		return sources.stream()
			.map((source) -> source.read(report.json()))
			.filter((table) -> !table.rows.isEmpty())
			.toList();
	}

	/** The values at a path, with each list replaced by its entries. */
	private static Stream<JsonNode> at(JsonNode start, String path) {
		Stream<JsonNode> nodes = Stream.of(start);
		for (String field : StringUtils.tokenizeToStringArray(path, ".")) {
			nodes = nodes.map((node) -> node.path(field))
				.flatMap((node) -> node.isArray() ? node.valueStream() : Stream.of(node));
		}
		return nodes.filter((node) -> !node.isMissingNode() && !node.isNull());
	}

	/** A stored sentence is a string, or an object with its English. */
	private static String text(JsonNode value) {
		return (value.isObject() ? value.path("english") : value).asString();
	}

	/**
	 * @param columns the paths within an entry. {@code a.b+c} puts b and c of each a on
	 * one line
	 */
	private record Source(String title, String list, String columns) {

		PlainTable read(JsonNode report) {
			return new PlainTable(this.title,
					at(report, this.list).map(this::row).filter((row) -> !row.isEmpty()).toList());
		}

		private List<String> row(JsonNode entry) {
			return Stream.of(this.columns.split(" "))
				.flatMap((column) -> lines(entry, column))
				.filter((line) -> !line.isEmpty())
				.distinct()
				.toList();
		}

		private static Stream<String> lines(JsonNode entry, String column) {
			int dot = column.lastIndexOf('.');
			if (dot < 0) {
				return at(entry, column).map(PlainTable::text);
			}
			List<String> fields = List.of(column.substring(dot + 1).split("[+]"));
			return at(entry, column.substring(0, dot)).map((part) -> fields.stream()
				.flatMap((field) -> at(part, field))
				.map(PlainTable::text)
				.collect(Collectors.joining(" · ")));
		}

	}

}
