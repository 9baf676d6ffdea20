package dev.pghaadvisor.lab.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.support.PublishedTable;
import dev.pghaadvisor.text.Release;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code -Dgoldens=update} regenerates the table in src/lab/records/support.md. */
class SupportPageTests {

	private static final List<String> PLATFORMS = List.of("Debian 12", "Debian 13", "Debian 14", "Ubuntu");

	private static final String UNNAMED = "earlier";

	/** These need no playbook, so config files are enough. */
	private static final String WITHOUT_PLAYBOOKS = "Install .*|.* script zip|Fail over";

	@Test
	void theTableShowsTheRecords() throws IOException {
		List<Run> runs = Run.recorded();
		StringBuilder table = new StringBuilder("| operation | " + String.join(" | ", PLATFORMS) + " | RHEL |\n"
				+ "|---".repeat(PLATFORMS.size() + 2) + "|\n");
		operations().forEach((operation, steps) -> {
			table.append("| ").append(operation);
			PLATFORMS.forEach((platform) -> table.append(" | ")
				.append(cell(runs, steps, platform).orElse(wasInstalled(operation, platform) ? UNNAMED : "generated")));
			table.append(operation.matches(WITHOUT_PLAYBOOKS) ? " | generated |\n" : " | unavailable |\n");
		});
		PublishedTable.compare(Path.of("src/lab/records/support.md"), table.toString());
	}

	@Test
	void everyNamedStepExists() throws IOException {
		List<String> known = new ArrayList<>();
		Suite.all().forEach((suite) -> suite.scripts().forEach((script) -> known.add(suite.name() + "/" + script)));
		Run.recorded().forEach((run) -> run.steps().forEach((step) -> known.add(run.suite() + "/" + step.name())));
		assertThat(operations().values().stream().flatMap(List::stream)).isSubsetOf(known);
	}

	@Test
	void theReleaseTestsEveryOperationAndNoSuiteIsSpare() throws IOException {
		Map<String, List<String>> steps = releaseSteps();
		List<String> needed = new ArrayList<>(List.of("demo"));
		operations().forEach((operation, tests) -> {
			List<String> suites = steps.keySet()
				.stream()
				.filter((suite) -> !Collections.disjoint(steps.get(suite), tests))
				.toList();
			assertThat(suites).as("suites in release.txt for: " + operation).isNotEmpty();
			if (suites.size() == 1) {
				needed.addAll(suites);
			}
		});
		assertThat(steps.keySet()).hasSameElementsAs(needed);
	}

	private static Map<String, List<String>> releaseSteps() throws IOException {
		Map<String, List<String>> steps = new HashMap<>();
		for (String line : Files.readAllLines(Suite.FOLDER.resolve("release.txt"))) {
			if (!line.startsWith("#")) {
				String[] words = line.split(" +");
				List<String> scripts = Files.isDirectory(Suite.FOLDER.resolve(words[0]))
						? Suite.scripted(words[0]).select(List.of(words[1].split(","))) : List.of();
				steps.put(words[0], scripts.stream().map((script) -> words[0] + "/" + script).toList());
			}
		}
		return steps;
	}

	private static String release(Run run) {
		if (run.release().isEmpty()) {
			return UNNAMED;
		}
		return run.release().equals(Release.NAME) ? "**" + run.release() + "**" : run.release();
	}

	private static Map<String, List<String>> operations() throws IOException {
		return new Yaml().load(Files.readString(Path.of("src/lab/suites/support.yaml")));
	}

	/** Each recording on the Evidence page began with an installation. */
	private static boolean wasInstalled(String operation, String platform) {
		return Measurements.bundled()
			.files()
			.values()
			.stream()
			.anyMatch((one) -> one.shape().platform().title().startsWith(platform)
					&& operation.equals("Install the " + one.design() + " design"));
	}

	private static Optional<String> cell(List<Run> runs, List<String> steps, String platform) {
		return runs.stream()
			.filter((run) -> run.versions().stream().anyMatch((version) -> version.startsWith(platform)))
			.flatMap((run) -> run.steps()
				.stream()
				.filter((step) -> steps.contains(run.suite() + "/" + step.name()))
				.map((step) -> step.passed() ? release(run) : "**failed**"))
			.reduce((older, newer) -> newer);
	}

}
