package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;

import dev.pghaadvisor.support.PublishedTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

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

	private static void compare(Path page, String title, String rows) throws IOException {
		PublishedTable.compare(page, "| " + title + " | result | figures |\n|---|---|---|\n" + rows);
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
