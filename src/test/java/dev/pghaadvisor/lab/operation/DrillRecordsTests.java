package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.support.PublishedTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares the tables of the opt-in drills with their records and with the current files.
 * {@code -Dgoldens=update} regenerates the tables, which marks outdated results as stale.
 */
class DrillRecordsTests {

	private static final Set<String> NOT_FIGURES = Set.of("date", "passed", ScriptedDrill.CHECKSUM);

	@Test
	void thePageSaysWhichBusyDrillsAreStale() throws IOException {
		JsonNode record = JsonMapper.shared().readTree(BusyDrills.RECORD).path(BusyDrills.plan().shape().id());
		StringBuilder rows = new StringBuilder();
		for (String name : BusyDrills.names()) {
			rows.append(row(name, record.path(name), BusyDrills.checksum(BusyDrills.script(name))));
		}
		compare(Path.of("docs", "add-ons.md"), "busy drill", rows.toString());
	}

	@Test
	void thePageSaysWhichUpgradeDrillsAreStale() throws IOException {
		JsonNode record = JsonMapper.shared().readTree(UpgradeDrill.RECORD);
		StringBuilder rows = new StringBuilder();
		for (UpgradeDrill drill : UpgradeDrill.values()) {
			rows.append(row(drill.id(), record.path(drill.plan().shape().id()).path(drill.id()), drill.checksum()));
		}
		compare(Path.of("docs", "lab.md"), "upgrade drill", rows.toString());
	}

	@Test
	void thePageSaysWhichReshapeDrillsAreStale() throws IOException {
		JsonNode record = JsonMapper.shared().readTree(ReshapeDrills.RECORD);
		StringBuilder rows = new StringBuilder();
		for (ReshapeDrills drills : ReshapeDrills.values()) {
			for (String name : drills.names()) {
				rows.append(row(drills.id() + "/" + name, record.path(drills.id()).path(name),
						ReshapeDrills.checksum(drills.script(name))));
			}
		}
		compare(Path.of("docs", "layouts.md"), "reshape drill", rows.toString());
	}

	@ParameterizedTest
	@CsvSource({ "IMPORT, import.md", "ONE_SERVER, layouts.md", "SWITCHOVER, switchover.md" })
	void thePageSaysWhichDrillsOfASeriesAreStale(DrillSeries series, String page) throws IOException {
		JsonNode record = JsonMapper.shared().readTree(series.record()).path(series.plan().shape().id());
		StringBuilder rows = new StringBuilder();
		for (String name : series.names()) {
			rows.append(row(name, record.path(name), series.checksum(name)));
		}
		compare(Path.of("docs", page), series.id() + " drill", rows.toString());
	}

	@Test
	void thePageSaysWhichStandbyDrillsAreStale() throws IOException {
		JsonNode record = JsonMapper.shared().readTree(StandbyDrills.RECORD);
		StringBuilder rows = new StringBuilder();
		for (StandbyDrills drills : StandbyDrills.values()) {
			for (String name : drills.names()) {
				rows.append(row(drills.id() + "/" + name, record.path(drills.id()).path(name),
						drills.checksum(StandbyDrills.script(name))));
			}
		}
		compare(Path.of("docs", "standby.md"), "standby drill", rows.toString());
	}

	@Test
	void thePageShowsTheAddOnDrills() throws IOException {
		JsonNode record = record("add-ons");
		List<String> clusters = List.copyOf(record.propertyNames());
		StringBuilder rows = new StringBuilder();
		for (String name : new TreeSet<>(
				record.valueStream().flatMap((one) -> one.propertyNames().stream()).toList())) {
			rows.append(line(Stream.concat(Stream.of("`" + name + "`"),
					clusters.stream().map((cluster) -> addOnResult(record.path(cluster).path(name))))));
		}
		compare(Path.of("docs", "add-ons.md"), "add-on drill", clusters, rows.toString());
	}

	@Test
	void thePageShowsTheReviewsPredictionsBesideTheOutages() throws IOException {
		StringBuilder rows = new StringBuilder();
		for (Map.Entry<String, JsonNode> check : record("review").properties()) {
			JsonNode before = check.getValue().path("before");
			JsonNode after = check.getValue().path("after");
			rows.append(line(Stream.of("`" + check.getKey() + "`", text(before, "predicted"),
					text(before, "outageSeconds") + " s", text(after, "predicted"), text(after, "outageSeconds") + " s",
					String.valueOf(before.path("lost").asInt() + after.path("lost").asInt()),
					text(check.getValue(), "date"))));
		}
		compare(Path.of("docs", "review.md"), "tested check", List.of("predicted outage", "measured",
				"predicted after the fix", "measured after the fix", "commits lost", "date"), rows.toString());
	}

	@Test
	void thePageShowsHowTwoInstancesSurviveFailures() throws IOException {
		JsonNode record = record("own-advice");
		StringBuilder rows = new StringBuilder();
		for (Map.Entry<String, String> label : List.of(Map.entry("leader_poweroff", "The leader's host loses power"),
				Map.entry("switchover", "The leader is switched over"),
				Map.entry("instance_kill", "An instance is killed"))) {
			JsonNode failure = record.path(label.getKey());
			int stored = failure.path("answers").path("201").asInt(0);
			int requests = failure.path("answers").valueStream().mapToInt(JsonNode::asInt).sum();
			rows.append(line(Stream.of(label.getValue(), text(failure, "longestSecondsWithoutAReport") + " s",
					(requests - stored) + " of " + requests, text(failure, "lost"), text(record, "recorded"))));
		}
		compare(Path.of("docs", "run.md"), "injected failure",
				List.of("longest gap between reports", "failed requests", "reports lost", "date"), rows.toString());
	}

	@Test
	void thePageShowsWhenTheWatchdogResetsItsHost() throws IOException {
		JsonNode record = record("watchdog");
		compare(Path.of("docs", "lab.md"), "watchdog",
				List.of("Patroni", "`ttl`", "host reset after", "new leader after", "date"),
				line(Stream.of(text(record, "machine"), text(record, "patroni"), text(record, "ttl") + " s",
						text(record, "resetSecondsAfterPatroniHung") + " s",
						text(record, "anotherLedSecondsAfterPatroniHung") + " s", text(record, "recorded"))));
	}

	private static JsonNode record(String name) {
		return JsonMapper.shared().readTree(Path.of("src/test/resources/records", name + ".json"));
	}

	private static String text(JsonNode node, String field) {
		return node.required(field).asString();
	}

	private static String line(Stream<String> cells) {
		return cells.collect(Collectors.joining(" | ", "| ", " |\n"));
	}

	/** These drills have no checksum. Alerts are counted to keep the table short. */
	private static String addOnResult(JsonNode drill) {
		if (!(drill.deepCopy() instanceof ObjectNode figures)) {
			return "not run";
		}
		figures.removeIf((figure) -> figure.asString().equals("fired"));
		int fired = drill.size() - figures.size();
		if (fired > 0) {
			figures.put("alerts fired", fired);
		}
		return result(drill, "") + "<br>" + figures(figures);
	}

	private static void compare(Path page, String title, String rows) throws IOException {
		compare(page, title, List.of("result", "figures"), rows);
	}

	private static void compare(Path page, String title, List<String> columns, String rows) throws IOException {
		String head = line(Stream.concat(Stream.of(title), columns.stream()));
		PublishedTable.compare(page, head + "|---".repeat(columns.size() + 1) + "|\n" + rows);
	}

	private static String row(String name, JsonNode drill, String checksum) {
		return "| `%s` | %s | %s |\n".formatted(name, result(drill, checksum), figures(drill));
	}

	private static String result(JsonNode drill, String checksum) {
		if (drill.isMissingNode()) {
			return "not run";
		}
		boolean current = drill.path(ScriptedDrill.CHECKSUM).asString("").equals(checksum);
		return (drill.path("passed").asBoolean() ? "passed" : "**failed**") + " on " + drill.path("date").asString()
				+ (current ? "" : ", **stale:** the files have changed since");
	}

	private static String figures(JsonNode drill) {
		return drill.properties()
			.stream()
			.filter((figure) -> !NOT_FIGURES.contains(figure.getKey()))
			.map((figure) -> figure.getKey() + ": " + figure.getValue().asString())
			.collect(Collectors.joining("<br>"));
	}

}
