package dev.pghaadvisor.forecast;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.CurrentFigures;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.client.Lane;
import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.evidence.DrillSummary;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.EvidenceTable;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.evidence.Timers;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Preset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks all recordings against the current forecasts and guarantees. */
class RecordedEvidenceTests {

	private static final List<String> SHAPES_THAT_MUST_BE_RECORDED = List.of("debian-13-simple-3", "debian-13-full-8",
			"debian-13-full-5", "debian-13-full-3", "debian-12-simple-3", "debian-12-full-8", "debian-14-simple-3",
			"debian-14-full-3");

	/** Reasons for accepted failures, each for one run and one broken promise. */
	private static final Map<String, String> EXCUSED = Map.ofEntries(Map.entry(
			"debian-13-full-4w-preset-payments.json postgres_crash, run 1: the outage of 15.29 s is not within -0.2 to 13.6 s",
			"Its formulas allowed for one confirming replica, and this cluster has two. Today's bound covers the run."),
			Map.entry(
					"debian-13-full-8-preset-shop.json restart_all, run 1: The cluster was not healthy again within 240 s.",
					"In the first run, a replica replayed past the fork from the archive. That run had no pg-ha-divergence.timer yet."),
			Map.entry(
					"debian-13-full-8-preset-shop.json failover_again, run 1: The cluster was not healthy again within 240 s.",
					"In the first run, a former leader started without its rewind. That run had no pg-ha-divergence.timer yet."),
			Map.entry(
					"debian-12-full-8-rpo-zero-rto-30s.json switchover, run 5: 1 writes were told that the server only reads (25006).",
					"One write in one of five runs met a server that was no longer the leader."),
			Map.entry("debian-12-full-8-rpo-zero-rto-30s.json switchover, run 5: 1 writes met a read-only server",
					"The same write, in the client's own count."));

	private static final Measurements RECORDINGS = Measurements.bundled();

	private static final String SIMPLE = "debian-13-simple-3.json";

	@Test
	void everyRecordedRunMatchesForecastsAndGuarantees() {
		List<String> complaints = new ArrayList<>();
		RECORDINGS.files()
			.forEach((name, evidence) -> complaints.addAll(new EvidenceJudge(name, evidence, EXCUSED).complaints()));
		assertThat(complaints).isEmpty();
	}

	@Test
	void theDefaultsAndEveryPresetWereMeasuredUnderLoad() {
		Advisor advisor = new Advisor(EvidenceJudge.BOOK, RECORDINGS);
		Stream.concat(Stream.of(Map.<String, String>of()), EvidenceJudge.BOOK.presets().stream().map(Preset::answers))
			.forEach((answers) -> {
				ClusterPlan plan = advisor.consult(answers, Map.of()).plan();
				assertThat(advisor.measurements().of(plan.shape().withoutAddOns(), Timers.of(plan)).stream())
					.as(answers.toString())
					.anyMatch((one) -> !one.evidence().load().isEmpty()
							&& Stream.of(Scenario.LEADER_POWEROFF, Scenario.POSTGRES_CRASH, Scenario.SWITCHOVER)
								.allMatch((scenario) -> one.evidence()
									.drill(scenario)
									.filter((drill) -> drill.runs() >= 3)
									.isPresent()));
			});
	}

	@Test
	void noRunOfTheLatestRecordingsExceedsTodaysForecast() {
		Advisor advisor = new Advisor(EvidenceJudge.BOOK, RECORDINGS);
		assertThat(CurrentFigures.of(advisor).clusters()).map(CurrentFigures.Cluster::evidence)
			.filteredOn(Evidence::asShipped)
			.isNotEmpty()
			.allSatisfy((evidence) -> {
				for (Forecast forecast : Forecasts
					.of(Recommendations.recorded(evidence.options(), evidence.shape().nodes()))) {
					evidence.drill(forecast.scenario())
						// A forecast without a bound only covers runs that count from the
						// repair.
						.filter((summary) -> !forecast.unbounded() || summary.drill().unbounded())
						.ifPresent((summary) -> assertThat(summary.drill().runs()).filteredOn(Run::forecast)
							.isNotEmpty()
							.allMatch((run) -> run.outageSeconds() <= forecast.worst()));
				}
			});
	}

	@Test
	void everyProvenShapeHasARecording() {
		assertThat(EvidenceJudge.shapes(RECORDINGS)).containsAll(SHAPES_THAT_MUST_BE_RECORDED);
	}

	@Test
	void everyRecordedFailedCheckHasAKey() {
		assertThat(RECORDINGS.files().values()).flatMap(Evidence::drills)
			.flatMap((drill) -> new DrillSummary(drill).broken())
			.as("add the others to FailedCheck")
			.allMatch((check) -> !check.key().isEmpty());
	}

	/**
	 * Each row has the longest run from {@link LabTests}. A failure can occur at any
	 * point in Patroni's loop, so rows with a single run add half of loop_wait. Those
	 * clusters had no quorum commit, which also waits for a replica to follow.
	 */
	@ParameterizedTest(name = "{0} {1}")
	@CsvSource({ "debian-13-full, 20, LEADER_POWEROFF, 20.9", "debian-13-full, 20, LEADER_NETSPLIT, 20.9",
			"debian-13-full, 20, LEADER_FREEZE, 20.4", "debian-13-full, 20, LEADER_VMPAUSE, 20.7",
			"debian-13-full, 20, POSTGRES_CRASH, 6.3", "debian-13-full, 20, SWITCHOVER, 4.2",
			"debian-13-simple, 20, LEADER_POWEROFF, 27.4", "debian-13-simple, 20, LEADER_NETSPLIT, 24.2",
			"debian-13-simple, 20, LEADER_FREEZE, 23.8", "debian-13-simple, 20, LEADER_VMPAUSE, 23.8",
			"debian-13-simple, 20, POSTGRES_CRASH, 5.3", "debian-13-simple, 20, SWITCHOVER, 4.0",
			"debian-12-full, 20, LEADER_POWEROFF, 23.2", "debian-12-full, 20, LEADER_NETSPLIT, 24.2",
			"debian-12-full, 20, POSTGRES_CRASH, 6.2", "debian-12-full, 20, SWITCHOVER, 2.3",
			"debian-12-simple, 20, LEADER_POWEROFF, 23.7", "debian-12-simple, 20, LEADER_NETSPLIT, 23.8",
			"debian-12-simple, 20, POSTGRES_CRASH, 6.0", "debian-12-simple, 20, SWITCHOVER, 3.7",
			"debian-13-simple, 30, LEADER_POWEROFF, 39.5", "debian-13-simple, 30, POSTGRES_CRASH, 9.9",
			"debian-13-simple, 30, SWITCHOVER, 5.7" })
	void medianExceedsTheSlowestHandBuiltRunByAtMostOneSecond(String design, int ttl, Scenario scenario,
			double longest) {
		List<Double> medians = RECORDINGS.files()
			.values()
			.stream()
			.filter((evidence) -> evidence.asShipped() && evidence.shape().id().startsWith(design)
					&& evidence.shape().entry() == ClientAccess.KEEPALIVED && evidence.timers().ttl() == ttl
					&& !evidence.timers().quorum())
			.flatMap((evidence) -> evidence.drill(scenario).stream())
			.map(DrillSummary::medianOutage)
			.toList();
		assertThat(medians).isNotEmpty().allSatisfy((median) -> assertThat(median).isLessThanOrEqualTo(longest + 1));
	}

	@Test
	void acceptedFailuresAreRecordedAndExplained() {
		EXCUSED.forEach((key, reason) -> {
			Evidence evidence = RECORDINGS.files().get(key.split(" ")[0]);
			assertThat(evidence.drills()).extracting(Evidence.Drill::scenario).contains(key.split("[ ,]")[1]);
			assertThat(reason).isNotBlank();
		});
	}

	@Test
	void acceptsRunsWithinTheForecast() throws IOException {
		assertThat(new EvidenceJudge(SIMPLE, fitting(UnaryOperator.identity()), Map.of()).complaints()).isEmpty();
	}

	@Test
	void theTableMarksOnlyADrillThatExceededItsForecast() throws IOException {
		Evidence evidence = fitting((drill) -> {
			double outage = drill.scenario().equals("switchover") ? drill.forecast().worst() + 1 : 0;
			return with(drill, (run) -> run(run, outage, 0, 0, 1, 0, List.of()));
		});
		assertThat(EvidenceTable.of(SIMPLE, evidence).rows()).filteredOn(EvidenceTable.Row::exceededForecast)
			.extracting(EvidenceTable.Row::scenario)
			.containsExactly(Scenario.SWITCHOVER.title());
	}

	@Test
	void rejectsARunOutsideTheForecast() throws IOException {
		String name = "out-of-band/debian-13-simple-3.json";
		Evidence fixture = Evidence.read(name, EvidenceTests.fixture(name));
		assertThat(new EvidenceJudge(SIMPLE, fixture, Map.of()).complaints())
			.anyMatch((complaint) -> complaint.startsWith("debian-13-simple-3.json leader_poweroff, run 2 of client "
					+ "transaction: the outage of 99.50 s is not within "));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			lost        | switchover, run 1: 1 acknowledged writes were lost, at most 0 may be
			writable    | switchover, run 1 of client pool: two leaders took writes for 0.1 s
			readonly    | switchover, run 1 of client pool: 4 writes met a read-only server
			holders     | switchover, run 1 of client pool: 2 hosts had the address at once
			broken      | switchover, run 1 of client pool: It was red.
			forecast    | switchover: recorded with
			median      | leader_poweroff, run 1: the median of
			untold      | patroni_kill: writes met a server that only reads, and nobody tells applications
			""")
	void reportsFailedChecks(String change, String complaint) throws IOException {
		Evidence evidence = fitting((drill) -> changed(drill, change));
		assertThat(new EvidenceJudge(SIMPLE, evidence, Map.of()).complaints()).isNotEmpty()
			.allMatch((said) -> said.startsWith(SIMPLE + " " + complaint));
	}

	@Test
	void reportsTimersThatDifferFromThePlan() throws IOException {
		Evidence fitting = fitting(UnaryOperator.identity());
		Evidence other = with(fitting, fitting.model(), new Timers(25, 5, 5, 0, true, 1, false, false, ""),
				fitting.drills());
		assertThat(new EvidenceJudge(SIMPLE, other, Map.of()).complaints()).singleElement()
			.asString()
			.contains("its options lead to debian-13-simple-3 with Timers[ttl=20");
	}

	@Test
	void oldRecordingsAreComparedWithTheirOwnForecasts() throws IOException {
		Evidence fitting = fitting((drill) -> changed(drill, "forecast"));
		Evidence older = with(fitting, "older", fitting.timers(), fitting.drills());
		assertThat(new EvidenceJudge(SIMPLE, older, Map.of()).complaints()).isEmpty();
	}

	@Test
	void exemptionsApplyOnlyToListedRunsThatStillFail() throws IOException {
		Evidence broken = fitting((drill) -> changed(drill, "broken"));
		Map<String, String> excused = Map.of(SIMPLE + " switchover, run 1: It was red.", "Because.");
		assertThat(new EvidenceJudge(SIMPLE, broken, excused).complaints()).isEmpty();
		assertThat(new EvidenceJudge(SIMPLE, fitting(UnaryOperator.identity()), excused).complaints())
			.containsExactly("No run needs this excuse: " + SIMPLE + " switchover, run 1: It was red.");
		assertThat(new EvidenceJudge(SIMPLE, broken, Map.of(SIMPLE + " switchover", "Because.")).complaints())
			.hasSize(2);
	}

	@Test
	void anExcuseDoesNotCoverALaterRun() {
		assertThat(shopsRestart((drill) -> {
			Run first = drill.runs().get(0);
			Run later = new Run(99, first.client(), 0, first.outageSeconds(), 0, 0, 0, 7, 1, 0, first.rejoinedSeconds(),
					first.errors(), first.stallSeconds(), first.broken(), first.saw());
			return new Evidence.Drill(drill.scenario(), drill.forecast(), drill.unbounded(), 0,
					Stream.concat(drill.runs().stream(), Stream.of(later)).toList());
		})).contains("run 99: 7 acknowledged writes were lost", "run 99 of client pool: The cluster was not healthy");
	}

	@Test
	void anExcusedRunGetsAllOtherChecks() {
		assertThat(shopsRestart((drill) -> with(drill,
				(run) -> run.broken().isEmpty() ? run
						: run(run, 99, 0, run.writes() ? 1 : 0, 1, 2, List.of(run.broken().get(0), "It was red.")))))
			.contains("writes were lost", "two leaders", "the outage of 99", "It was red.")
			.doesNotContain("not healthy");
	}

	private static String shopsRestart(UnaryOperator<Evidence.Drill> change) {
		String name = "debian-13-full-8-preset-shop.json";
		Evidence shop = Objects.requireNonNull(RECORDINGS.files().get(name));
		List<Evidence.Drill> drills = shop.drills()
			.stream()
			.map((drill) -> drill.scenario().equals("restart_all") ? change.apply(drill) : drill)
			.toList();
		return String.join("\n",
				new EvidenceJudge(name, with(shop, shop.model(), shop.timers(), drills), EXCUSED).complaints());
	}

	@Test
	void pausedLeaderInTheSimpleDesignCanAcceptWritesAfterFailover() throws IOException {
		Evidence evidence = fitting((drill) -> drill.scenario().equals("leader_vmpause")
				? with(drill, (run) -> run(run, run.outageSeconds(), 0, 0, 2, 0.8, List.of())) : drill);
		assertThat(new EvidenceJudge(SIMPLE, evidence, Map.of()).complaints()).isEmpty();
	}

	private static Evidence.Drill changed(Evidence.Drill drill, String change) {
		if (change.equals("median")) {
			return drill.scenario().equals("leader_poweroff")
					? with(drill, (run) -> run(run, drill.forecast().worst(), 0, 0, 1, 0, List.of())) : drill;
		}
		if (change.equals("untold") && drill.scenario().equals("patroni_kill")) {
			return with(drill, (run) -> run(run, run.outageSeconds(), 1, 0, 1, 0, List.of()));
		}
		if (!drill.scenario().equals("switchover")) {
			return drill;
		}
		if (change.equals("forecast")) {
			return new Evidence.Drill(drill.scenario(), new Evidence.Expected(0, 4, 51), drill.unbounded(), 0,
					drill.runs());
		}
		return with(drill, (run) -> (run.run() > 1 || !run.client().equals("pool")) ? run
				: run(run, run.outageSeconds(), change.equals("readonly") ? 4 : 0, change.equals("lost") ? 1 : 0,
						change.equals("holders") ? 2 : 1, change.equals("writable") ? 0.1 : 0,
						change.equals("broken") ? List.of("It was red.") : List.of()));
	}

	/** Returns the fixture with every run set to the currently expected value. */
	private static Evidence fitting(UnaryOperator<Evidence.Drill> change) throws IOException {
		Evidence evidence = Evidence.read(SIMPLE, EvidenceTests.fixture(SIMPLE));
		Advice advice = EvidenceJudge.BOOK
			.advise(Answers.recorded(EvidenceJudge.BOOK.questionnaire(), evidence.options()));
		ClusterPlan plan = Components.plan(advice, Inventory.example(Shape.of(advice)));
		List<Evidence.Drill> drills = Forecasts.of(plan)
			.stream()
			.map((forecast) -> new Evidence.Drill(forecast.scenario().id(), Evidence.Expected.of(forecast),
					forecast.unbounded(), 0, expected(evidence, forecast)))
			.map(change)
			.toList();
		return with(evidence, Forecasts.MODEL, Timers.of(plan), drills);
	}

	private static List<Run> expected(Evidence evidence, Forecast forecast) {
		return evidence.drill(Scenario.SWITCHOVER)
			.orElseThrow()
			.drill()
			.runs()
			.stream()
			.map((run) -> run(run, forecast.expected(), 0, 0, 1, 0, List.of()))
			.toList();
	}

	private static Evidence with(Evidence evidence, String model, Timers timers, List<Evidence.Drill> drills) {
		return new Evidence(evidence.platform(), evidence.design(), evidence.footprint(), evidence.entry(),
				evidence.placement(), evidence.options(), evidence.altered(), evidence.load(), evidence.versions(),
				evidence.recorded(), model, evidence.bundleSha256(), timers, drills);
	}

	private static Evidence.Drill with(Evidence.Drill drill, UnaryOperator<Run> change) {
		return new Evidence.Drill(drill.scenario(), drill.forecast(), drill.unbounded(), 0,
				drill.runs().stream().map(change).toList());
	}

	private static Run run(Run run, double outage, int readOnly, int lost, int holders, double writable,
			List<String> broken) {
		return new Run(run.run(), run.client(), run.phaseSeconds(), Lane.hundredths(outage), readOnly, 0,
				run.longestHangSeconds(), lost, holders, writable, run.rejoinedSeconds(), run.errors(),
				run.stallSeconds(), broken, run.saw());
	}

}
