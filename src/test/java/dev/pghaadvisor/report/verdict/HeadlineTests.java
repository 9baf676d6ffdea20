package dev.pghaadvisor.report.verdict;

import java.nio.charset.StandardCharsets;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.bundle.Pairwise;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.OutageBound;
import dev.pghaadvisor.forecast.requirement.Shortfalls;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.document.Brief;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.Situation;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sentences;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.support.Sentences.existing;
import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Checks over all pairs of answers that a report agrees with itself. */
@Exhaustive
class HeadlineTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	private static final ReportWriter WRITER = new ReportWriter(ADVISOR);

	private static final List<Recommendation> ALL = Stream
		.concat(Pairwise.of(ADVISOR.questionnaire()).stream(),
				ADVISOR.ruleBook().situations().stream().map(Situation::answers))
		.map((answers) -> ADVISOR.consult(answers, Map.of()))
		.toList();

	private static final Map<Recommendation, ReportView> VIEWS = new IdentityHashMap<>();

	@Test
	void theHeadlineCountsEveryMachine() {
		clusters().forEach((one) -> {
			String headline = Headlines.headline(one.plan(), false).english();
			long counted = number(headline, "(\\d+) (hosts|machines)")
					+ Stream.of("a witness", "a backup host").filter(headline::contains).count();
			assertThat(view(one).machines()).as(headline).hasSize((int) counted);
		});
	}

	@Test
	void aPlanStaysWithinTheHostsOrSaysFirstWhyNot() {
		Stream<Recommendation> tooLarge = planned()
			.filter((one) -> one.plan().hosts().size() > one.advice().answers().get(HostsAvailable.CHOICE).most());
		Recommendation fiveOfThree = ADVISOR.consult(Map.of("hosts", "three"), Map.of("size", "full-5"));
		assertThat(Stream.concat(tooLarge, Stream.of(fiveOfThree)))
			.allSatisfy((one) -> assertThat(view(one).decision().kept("hosts")).isFalse());
	}

	@Test
	void theOutageIsABoundThatJudgesTheLimitAndIsTheSameEverywhere() {
		planned().filter((one) -> !Forecasts.leaderFailure(Recommendations.forecasts(one)).unbounded())
			.forEach((one) -> {
				ReportView view = view(one);
				ReportView.Tile tile = tile(view, "Write outage");
				long bound = number(tile.note().english(), "The worst case is (\\d+) s");
				long queries = one.advice().answers().option("read-scaling").equals("none") ? 0
						: number(one.plan().postgres().value("max_standby_streaming_delay"), "(\\d+)");
				assertThat((double) bound).isGreaterThanOrEqualTo(
						Forecasts.leaderFailure(Recommendations.forecasts(one)).worst() + Forecasts.POOL_BACK_OFF
								+ queries - OutageBound.of(one.plan(), Recommendations.forecasts(one)).commitSeconds());
				int limit = Shortfalls.allowedOutage(one.advice().answers());
				boolean kept = bound <= limit;
				boolean scored = one.advice().answers().isAsked("rto");
				assertThat(
						tile.wish()
							.english()
							.startsWith((limit > 60) ? said("tile.allowed.minutes", limit / 60)
									: said("tile.allowed.seconds", limit)))
					.isEqualTo(one.advice().answers().isAsked("rto"));
				assertThat(tile.kept()).isEqualTo(scored ? kept : null);
				assertThat(rules(one).contains("rto-not-met")).isEqualTo(scored && !kept);
				assertThat(view.sizes()).filteredOn(ReportView.Size::recommended)
					.singleElement()
					.satisfies((size) -> assertThat(size.outage().english()).endsWith("at most " + bound + " s"));
			});
	}

	@Test
	void asynchronousLossIsStatedInSecondsWithItsBytes() {
		assertThat(clusters().filter((one) -> !one.plan().synchronous().on()).toList()).isNotEmpty()
			.allSatisfy((one) -> {
				ReportView.Tile tile = tile(view(one), "Data loss if the leader");
				assertThat(number(tile.note().english(), "(\\d+) MB") * 1024 * 1024)
					.isGreaterThanOrEqualTo(one.plan().maximumLagOnFailover());
				assertThat(tile.kept()).isEqualTo(number(tile.note().english(), "At most (\\d+) s") <= Shortfalls
					.allowedLoss(one.advice().answers()));
			});
	}

	@Test
	void downtimeIsARoughTimeAndPassesNoTest() {
		planned().map((one) -> tile(view(one), "Estimated downtime")).forEach((tile) -> {
			assertThat(tile.value().english()).matches("about \\d+½?\\h(minutes|hours|days)");
			assertThat(tile.wish().english()).contains(said("tile.average"));
			assertThat(tile.kept()).isNotEqualTo(true);
		});
	}

	@Test
	void suggestedHardwareNeverWarnsAboutItself() {
		planned().forEach((one) -> {
			assertThat(rules(one)).as(one.given().toString())
				.doesNotContain("memory-for-connections", "copy-outruns-its-slot");
			assertThat(view(one).facts().steps().get(0).english()).doesNotContain(said("hardware.suggested"));
		});
	}

	@Test
	void aRunningClustersHardwareIsNotCalledEnoughForALargeDatabase() {
		Recommendation large = ADVISOR.consult(Map.of("workload", "large", "write-load", "heavy"),
				Map.of("size", "full-3"));
		assertThat(large.plan().inventory().databaseMemoryGb()).isEqualTo(12);
		assertThat(WRITER.view(large).facts().steps().get(0).english()).endsWith(
				"The files are tuned for database hosts with 12 GB of RAM, 4 cores and 50 GB for WAL. For your workload, we suggest 64 GB of RAM, 16 cores and 175 GB for WAL.");
	}

	@Test
	void pooledClientsDoNotCountTowardsTheMemoryWarning() {
		Map<String, Integer> small = Map.of("databaseMemoryGb", 4);
		assertThat(rules(ADVISOR.consult(Map.of(), small))).contains("memory-for-connections");
		assertThat(rules(ADVISOR.consult(Map.of("pooler", "transaction"), small)))
			.doesNotContain("memory-for-connections");
	}

	@Test
	void aReportWithoutFilesNeverDescribesThem() {
		assertThat(ALL.stream().filter((one) -> !one.hasBundle()).toList()).isNotEmpty()
			.allSatisfy((one) -> assertThat(view(one).alternatives().notices())
				.allSatisfy((notice) -> assertThat(notice.headline().english() + notice.change().english())
					.doesNotContainPattern("(?i)(generated|these) files|the bundle")));
	}

	@Test
	void aReportWithoutFailoverSaysSoAndPromisesNoFailoverTime() {
		assertThat(planned().filter((one) -> one.plan().shape().single()).toList()).isNotEmpty().allSatisfy((one) -> {
			ReportView view = view(one);
			assertThat(view.headline().english()).endsWith(": no automatic failover");
			assertThat(tile(view, "Write outage").value().english()).startsWith("until ");
			assertThat(new Brief(view).whenTheLeaderDies().english()).doesNotContainPattern("\\d s");
			assertThat(view.comparison()).isNull();
		});
		ReportView distant = WRITER
			.view(ADVISOR.consult(Map.of("criticality", "revenue", "sites", "distant", "hosts", "two"), Map.of()));
		assertThat(distant.alternatives().notices()).extracting(ReportView.Notice::rule)
			.containsExactly("two-servers-promote-manually");
	}

	@Test
	void risksAreRankedAndEachFixRemovesItsRisk() {
		planned().forEach((one) -> {
			assertThat(view(one).warnings()
				.stream()
				.filter((notice) -> !notice.missed())
				.map((notice) -> Named.of(Harm.class, notice.harm()))).isSorted();
			view(one).warnings()
				.stream()
				.filter((warning) -> warning.fix() != null)
				.forEach((warning) -> assertThat(
						rules(ADVISOR.consult(Recommendations.answers(warning.fix().query()), Map.of())))
					.as(one.given().toString())
					.doesNotContain(warning.rule()));
		});
		Brief revenue = new Brief(
				WRITER.view(ADVISOR.consult(Recommendations.bare("criticality=revenue&hosts=three"), Map.of())));
		assertThat(revenue.allRisks().get(0).rule()).isEqualTo("backups-by-hand");
		assertThat(revenue.urgent()).containsExactly(revenue.allRisks().get(0));
		assertThat(revenue.notes()).extracting(ReportView.Notice::rule).contains("certificates-end-together");
	}

	@Test
	void neitherDesignSurvivesTwoOfThreeHosts() {
		ReportView view = WRITER.view(ADVISOR.consult(Map.of("criticality", "revenue", "hosts", "three"), Map.of()));
		assertThat(view.sides()).allSatisfy((side) -> assertThat(Sentences.english(side.doesNotSurvive()))
			.anyMatch((failure) -> failure.equals(said("stops.any-two"))));
	}

	@Test
	void withOneReplicaReadsFallBackOrTheReportSaysThatTheyStop() {
		Map<String, String> answers = Map.of("hosts", "two-and-witness", "read-scaling", "now");
		assertThat(WRITER.view(ADVISOR.consult(Recommendations.bare(answers), Map.of())).toString())
			.contains(said("card.reads.stop"))
			.doesNotContainIgnoringCase(existing("even during a failover"));
		assertThat(WRITER.view(ADVISOR.consult(answers, Map.of())).toString()).contains(said("card.reads.fall-back"));
	}

	@Test
	void theReportOpensWithTheDecisionAndLeavesReferenceTablesToTheDetails() {
		ADVISOR.ruleBook().presets().forEach((preset) -> {
			Map<String, byte[]> documents = WRITER.documents(ADVISOR.consult(preset.answers(), Map.of()));
			assertThat(new String(documents.get("report.md"), StandardCharsets.UTF_8))
				.containsSubsequence("# High availability", "HAProxy\n", "    Applications", "## Simple or full?",
						"## What the machines buy", "## What to order", "## Why this design", "## When something fails",
						"## Risks", "## Next steps", "## Terms")
				.doesNotContain("## Settings");
			assertThat(new String(documents.get("report-details.md"), StandardCharsets.UTF_8))
				.containsSubsequence("## Machines", "Example address", "## Ports", "## Settings");
		});
	}

	private static ReportView view(Recommendation recommendation) {
		return VIEWS.computeIfAbsent(recommendation, WRITER::view);
	}

	private static Stream<Recommendation> planned() {
		return ALL.stream().filter(Recommendation::hasBundle);
	}

	private static Stream<Recommendation> clusters() {
		return planned().filter((one) -> !one.plan().shape().single());
	}

	private static List<String> rules(Recommendation recommendation) {
		return recommendation.warnings().stream().map(Finding::rule).toList();
	}

	private static ReportView.Tile tile(ReportView view, String about) {
		return view.tiles()
			.stream()
			.filter((tile) -> tile.about().english().startsWith(about))
			.findFirst()
			.orElseThrow();
	}

	private static long number(String text, String pattern) {
		return Long.parseLong(Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1));
	}

}
