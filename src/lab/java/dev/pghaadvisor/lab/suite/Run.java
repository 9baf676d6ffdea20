package dev.pghaadvisor.lab.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * One run of a suite, which is one line in {@code runs.jsonl}.
 *
 * @param release the release that was being prepared, or empty before releases had names
 * @param commit the commit that was tested
 * @param started the time in UTC
 * @param seconds the duration, which older runs lack
 * @param steps the steps that ran, and that no later run has replaced
 */
record Run(String suite, String release, String commit, String started, @Nullable Long seconds, List<String> versions,
		List<Step> steps) {

	static final Path RECORDS = Path.of("src/lab/records/runs.jsonl");

	Run {
		if (!commit.matches("[0-9a-f]{8,40}")) {
			throw new IllegalArgumentException("A result must name its commit, not '" + commit + "'");
		}
	}

	record Step(String name, boolean passed, List<String> figures) {
	}

	/** Returns the current results, oldest first. */
	static List<Run> recorded() throws IOException {
		return current(Files.readAllLines(RECORDS)
			.stream()
			.map((line) -> JsonMapper.shared().readValue(line, Run.class))
			.toList());
	}

	/**
	 * Keeps each step's last pass on each system, and the failures that are still open.
	 */
	static List<Run> current(List<Run> runs) {
		List<Run> current = new ArrayList<>();
		for (Run run : runs) {
			current.replaceAll((earlier) -> earlier.without(run));
			current.add(run);
		}
		current.removeIf((run) -> run.steps().isEmpty());
		return current;
	}

	private Run without(Run later) {
		return new Run(this.suite, this.release, this.commit, this.started, this.seconds, this.versions,
				this.steps.stream().filter((step) -> !isReplaced(step, later)).toList());
	}

	private boolean isReplaced(Step step, Run later) {
		if (!later.suite.equals(this.suite)) {
			return false;
		}
		if (step.passed()) {
			return later.system().equals(system()) && later.step(step.name()).filter(Step::passed).isPresent();
		}
		// Machines that don't boot fail the runner itself, which any later step
		// disproves.
		boolean runner = step.name().equals(SuiteIT.class.getSimpleName());
		// A pass without a change is only luck.
		return !later.commit.equals(this.commit) && (runner || later.step(step.name()).isPresent());
	}

	private List<String> system() {
		return this.versions.stream().filter((version) -> version.matches("(Debian|Ubuntu) .*")).toList();
	}

	Optional<Step> step(String name) {
		return this.steps.stream().filter((step) -> step.name().equals(name)).findFirst();
	}

}
