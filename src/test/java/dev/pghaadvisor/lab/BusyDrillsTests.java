package dev.pghaadvisor.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the table of busy drills with their record and with the current files.
 * {@code -Dgoldens=update} regenerates the table, which marks outdated results as stale.
 */
class BusyDrillsTests {

	private static final Path PAGE = Path.of("docs", "add-ons.md");

	private static final Pattern TABLE = Pattern.compile("(?m)^\\| busy drill .*\\n(\\|.*\\n)+");

	private static final Set<String> NOT_FIGURES = Set.of("date", "passed", BusyDrills.CHECKSUM);

	@Test
	void thePageSaysWhichResultsAreStale() throws IOException {
		JsonNode record = JsonMapper.shared().readTree(BusyDrills.RECORD).path(BusyDrills.plan().shape().id());
		StringBuilder table = new StringBuilder("| busy drill | result | figures |\n|---|---|---|\n");
		for (String name : BusyDrills.names()) {
			table.append("| `%s` | %s | %s |\n".formatted(name, result(name, record.path(name)),
					figures(record.path(name))));
		}
		String expected = TABLE.matcher(Files.readString(PAGE))
			.replaceFirst(Matcher.quoteReplacement(table.toString()));
		if (System.getProperty("goldens", "").equals("update")) {
			Files.writeString(PAGE, expected);
		}
		assertThat(Files.readString(PAGE)).as("Run BusyIT again, or mark its results as stale with -Dgoldens=update")
			.containsPattern(TABLE)
			.isEqualTo(expected);
	}

	private static String result(String name, JsonNode drill) throws IOException {
		if (drill.isMissingNode()) {
			return "not run";
		}
		boolean current = drill.path(BusyDrills.CHECKSUM)
			.asString("")
			.equals(BusyDrills.checksum(BusyDrills.script(name)));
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
