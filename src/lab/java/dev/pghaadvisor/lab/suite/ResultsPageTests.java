package dev.pghaadvisor.lab.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.forecast.evidence.QueryWait;
import dev.pghaadvisor.support.PublishedTable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ResultsPage}. {@code -Dgoldens=update} regenerates the page. */
class ResultsPageTests {

	private static final Run FAILED = run("aaaaaaaa", 1, false);

	private static final String OPEN = "- **demo 01-restore** at aaaaaaaa";

	@Test
	void theBenchmarkPageShowsTheCostOfQuorumCommit() throws IOException {
		StringBuilder table = new StringBuilder("| clients and mode | average latency | throughput |\n|---|--:|--:|\n");
		Run.recorded()
			.stream()
			.filter((run) -> run.suite().equals("no-loss"))
			.flatMap((run) -> run.step("01-benchmark").filter(Run.Step::passed).stream())
			.reduce((earlier, later) -> later)
			.map(Run.Step::figures)
			.orElse(List.of())
			.forEach((figure) -> table.append("| ").append(figure.replaceAll("[:;] ", " | ")).append(" |\n"));
		PublishedTable.compare(Path.of("src/lab/records/benchmark.md"), table.toString());
	}

	@Test
	void theVerdictQuotesEveryDriversLatestWait() throws IOException {
		StringBuilder waits = new StringBuilder(
				"# Seconds until a waiting query got its error. Generated from the records of the suite clients.\n");
		waits.append(waits("simple", "02-leader-dies", "simple design, waiting query, vip: "));
		waits.append(waits("full", "05-proxy-dies", "full design, waiting query: "));
		Path file = Path.of("src/main/resources", QueryWait.DRIVERS);
		if (System.getProperty("goldens", "").equals("update")) {
			Files.writeString(file, waits);
		}
		assertThat(Files.readString(file)).as("Regenerate the file with -Dgoldens=update")
			.isEqualTo(waits.toString())
			.contains("simple.libpq=", "full.libpq=");
	}

	@Test
	void theReadmeShowsWhatTheDemoPrinted() throws IOException {
		PublishedTable.compare(Path.of("README.md"),
				"| design, and where the virtual IP was | default client | with our settings |\n|---|---|---|\n"
						+ demoRow("simple, on the leader", "1-simple", "cable: ")
						+ demoRow("full, on a replica", "2-full", "cable: ")
						+ demoRow("full, on the leader", "2-full", "cable with the VIP: "));
	}

	private static String demoRow(String title, String step, String figure) throws IOException {
		List<String> runs = latest("demo", step, figure);
		return "| %s | %s | %s |\n".formatted(title, waited(runs, "default"), waited(runs, "our"));
	}

	/** The range of all runs, which must have ended in the same way. */
	private static String waited(List<String> runs, String settings) {
		List<MatchResult> waits = Pattern.compile(settings + " settings: (error|STILL WAITING) after (\\d+) s")
			.matcher(String.join("\n", runs))
			.results()
			.toList();
		String end = waits.getFirst().group(1);
		assertThat(waits).hasSameSizeAs(runs).allMatch((wait) -> wait.group(1).equals(end));
		IntSummaryStatistics seconds = waits.stream()
			.mapToInt((wait) -> Integer.parseInt(wait.group(2)))
			.summaryStatistics();
		String longest = (seconds.getMax() > seconds.getMin()) ? "–" + seconds.getMax() : "";
		return (end.equals("error") ? "" : "still waiting after ") + seconds.getMin() + longest + " s";
	}

	/** The figures that start with these words, from the step's latest pass. */
	private static List<String> latest(String suite, String step, String figure) throws IOException {
		return Run.recorded()
			.stream()
			.filter((run) -> run.suite().equals(suite))
			.flatMap((run) -> run.step(step).filter(Run.Step::passed).stream())
			.map((passed) -> passed.figures().stream().filter((one) -> one.startsWith(figure)).toList())
			.filter((figures) -> !figures.isEmpty())
			.reduce((earlier, later) -> later)
			.orElseThrow();
	}

	private static String waits(String design, String step, String figure) throws IOException {
		return Pattern.compile("[:,] (\\w+) (\\d+) s")
			.matcher(latest("clients", step, figure).getLast())
			.results()
			.map((wait) -> design + "." + wait.group(1) + "=" + wait.group(2) + "\n")
			.collect(Collectors.joining());
	}

	@Test
	void thePageShowsTheRecords() throws IOException {
		Path page = Path.of("src/lab/records/results.md");
		String expected = new ResultsPage(Suite.all(), Run.recorded()).markdown();
		if (System.getProperty("goldens", "").equals("update")) {
			Files.writeString(page, expected);
		}
		assertThat(Files.readString(page)).as("Regenerate the page with -Dgoldens=update").isEqualTo(expected);
	}

	@Test
	void eachMethodBelongsToASuite() throws IOException {
		assertThat(Methods.bySuite().keySet()).isSubsetOf(Suite.all().stream().map(Suite::name).toList());
	}

	@Test
	void theRecordsOnlyHaveCurrentResults() throws IOException {
		List<String> current = Run.recorded().stream().map(JsonMapper.shared()::writeValueAsString).toList();
		if (System.getProperty("goldens", "").equals("update")) {
			Files.write(Run.RECORDS, current);
		}
		assertThat(Files.readAllLines(Run.RECORDS)).as("Drop replaced results with -Dgoldens=update")
			.isEqualTo(current);
	}

	@Test
	void aStepWithoutARunIsNotShownAsPassed() throws IOException {
		assertThat(page(run("aaaaaaaa", 1, true))).contains("| 01-restore | passed at aaaaaaaa | gap: 1 s |",
				"| 02-verify | not recorded |",
				"- aaaaaaaa: 2030-01-01, for release 2030.1, took 2 min 5 s, patroni 4");
	}

	@Test
	void aPassOfTheSameCommitDoesNotHideAFailure() throws IOException {
		assertThat(page(FAILED, run("aaaaaaaa", 2, true))).contains(OPEN, "passed at aaaaaaaa")
			.doesNotContain("gap: 1 s");
	}

	@Test
	void aFailureGoesOnceItsFixHasPassed() throws IOException {
		assertThat(page(run("cccccccc", 3, true), FAILED)).contains(OPEN);
		assertThat(page(FAILED, run("bbbbbbbb", 2, false))).contains("01-restore** at bbbbbbbb");
		assertThat(page(FAILED, run("bbbbbbbb", 2, true))).doesNotContain("01-restore**");
	}

	@Test
	void aPassOnlyReplacesThatOfTheSameSystem() {
		Run last = run("bbbbbbbb", 2, true);
		Run other = new Run("demo", "2030.1", "cccccccc", last.started(), 1L, List.of("Debian 12"), last.steps());
		assertThat(Run.current(List.of(run("aaaaaaaa", 1, true), other, last))).containsExactly(other, last);
	}

	private static String page(Run... runs) throws IOException {
		return new ResultsPage(List.of(new Suite("demo", "Restores.", List.of("01-restore", "02-verify"))),
				Run.current(List.of(runs)))
			.markdown();
	}

	private static Run run(String commit, int day, boolean passed) {
		return new Run("demo", "2030.1", commit, "2030-01-0" + day + "T00:00:00Z", 125L, List.of("patroni 4"),
				List.of(new Run.Step("01-restore", passed, List.of("gap: " + day + " s"))));
	}

}
