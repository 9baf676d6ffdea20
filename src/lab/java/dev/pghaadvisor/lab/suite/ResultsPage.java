package dev.pghaadvisor.lab.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Fills the template of src/lab/records/results.md with the recorded runs. */
record ResultsPage(List<Suite> suites, List<Run> runs) {

	String markdown() throws IOException {
		Map<String, String> methods = Methods.bySuite();
		return Files.readString(Path.of("src/lab/records/templates/results.md"))
			.replace("{failures}", failures())
			.replace("{suites}\n",
					this.suites.stream()
						.map((suite) -> section(suite, methods.getOrDefault(suite.name(), "")))
						.collect(Collectors.joining("\n")));
	}

	private String failures() {
		String open = this.runs.stream()
			.flatMap((run) -> run.steps()
				.stream()
				.filter((step) -> !step.passed())
				.map((step) -> "- **%s %s** at %s".formatted(run.suite(), step.name(), run.commit())))
			.collect(Collectors.joining("\n"));
		return open.isEmpty() ? "None." : open;
	}

	private String section(Suite suite, String method) {
		List<Run> own = this.runs.stream().filter((run) -> run.suite().equals(suite.name())).toList();
		String head = "## %s\n\n%s\n\n%s".formatted(suite.name(), suite.purpose(), method);
		if (own.isEmpty()) {
			return head + "No run with a commit is recorded.\n";
		}
		List<String> steps = suite.scripts().isEmpty()
				? own.stream().flatMap((run) -> run.steps().stream()).map(Run.Step::name).distinct().toList()
				: suite.scripts();
		StringBuilder table = new StringBuilder("| step | result | figures |\n|---|---|---|\n");
		Set<String> setups = new LinkedHashSet<>();
		for (String name : steps) {
			Optional<Run> latest = own.stream()
				.filter((run) -> run.step(name).isPresent())
				.reduce((older, newer) -> newer);
			table.append(latest.map((run) -> row(label(name, steps), run, run.step(name).orElseThrow()))
				.orElse("| " + name + " | not recorded | |\n"));
			latest.ifPresent((run) -> setups.add(setup(run)));
		}
		return head + table + "\n" + String.join("", setups);
	}

	/** {@link RunRecorder} records tests without a display name under their class. */
	private static String label(String step, List<String> steps) {
		if (!step.endsWith("IT")) {
			return step;
		}
		return (steps.stream().allMatch((each) -> each.endsWith("IT")) ? "The tests in `%s`"
				: "The other tests in `%s`")
			.formatted(step);
	}

	private static String row(String label, Run run, Run.Step step) {
		return "| %s | %s at %s | %s |\n".formatted(label, step.passed() ? "passed" : "**failed**", run.commit(),
				String.join("<br>", step.figures()).replace("|", "\\|"));
	}

	private static String setup(Run run) {
		List<String> facts = new ArrayList<>(List.of(run.started().split("T")[0]));
		facts.add(run.release().isEmpty() ? "before 2027.1" : "for release " + run.release());
		if (run.seconds() != null) {
			facts.add("took %d min %d s".formatted(run.seconds() / 60, run.seconds() % 60));
		}
		facts.addAll(run.versions());
		return "- " + run.commit() + ": " + String.join(", ", facts) + "\n";
	}

}
