package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.intent.ImpliedAnswers;
import dev.pghaadvisor.advice.intent.ParsedRequest;
import dev.pghaadvisor.advice.layout.Candidate;
import dev.pghaadvisor.advice.layout.CandidateRanking;
import dev.pghaadvisor.advice.planner.Planner;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.survival.DataLoss;
import dev.pghaadvisor.forecast.survival.Survival;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.settings.Watchdog;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the search promises for any answers. Run more cases with
 * {@code -Dproperties.cases=N}.
 */
@Exhaustive
class SearchPropertiesTests {

	private static final int CASES = Sweep.cases(24, 100);

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	private static final List<String> SETTINGS = List.of("replication", "without-standby", "backups", "read-age",
			"read-fallback", "pooler", "watchdog");

	private final List<String> wrong = new ArrayList<>();

	@Test
	void noOtherOpenSettingsMeetMore() {
		cases().limit(CASES / 3).forEach((asked) -> trial(asked).ifPresent((chosen) -> {
			Answers answers = Answers.of(ADVISOR.questionnaire(), asked);
			Stream<Map<String, String>> others = Stream.of(asked);
			// These three interact, so every combination is tried.
			for (String setting : SETTINGS.subList(0, 3)) {
				others = answers.isOpen(setting) ? others.flatMap((one) -> each(one, setting)) : others;
			}
			Stream.concat(others, SETTINGS.stream().filter(answers::isOpen).flatMap((setting) -> each(asked, setting)))
				.forEach((other) -> trial(other).filter((trial) -> meetsMore(trial, chosen, asked))
					.ifPresent((trial) -> this.wrong
						.add(chosen.unmet() + " for " + asked + ", but " + trial.unmet() + " for " + other)));
		}));
		assertThat(this.wrong).isEmpty();
	}

	/** The wish to keep writing has no verdict, but is a stated need too. */
	private static boolean meetsMore(Candidate other, Candidate chosen, Map<String, String> asked) {
		boolean stops = "continue".equals(asked.get("without-standby")) && other.sketch().synchronous().strict()
				&& !chosen.sketch().synchronous().strict();
		List<String> unmet = withoutSeconds(chosen.unmet(), chosen, other);
		List<String> others = withoutSeconds(other.unmet(), chosen, other);
		return !stops && unmet.containsAll(others) && others.size() < unmet.size();
	}

	/**
	 * A less durable cluster is never chosen for seconds of outage, nor two servers for
	 * their data loss.
	 */
	private static List<String> withoutSeconds(List<String> questions, Candidate chosen, Candidate other) {
		boolean offered = other.isLessDurableThan(chosen) && !chosen.assessment().outage().unbounded();
		boolean unboundedLoss = other.nodes().single() && !chosen.nodes().single() && !chosen.meets("rpo");
		return questions.stream()
			.filter((question) -> !(offered && question.equals("rto") || unboundedLoss && question.equals("rpo")))
			.toList();
	}

	/** Strict mode on two hosts also misses the outage, for the same reason. */
	private static boolean missesMore(Candidate fewer, Candidate more) {
		boolean twice = !more.nodes().single() && more.missed().containsAll(List.of("hosts", "rto", "host-failures"));
		return withoutSeconds(more.missed(), more, fewer).size()
				- (twice ? 1 : 0) > withoutSeconds(fewer.missed(), more, fewer).size();
	}

	@Test
	void bothOrdersAgreeOnAStrictlyBetterCluster() {
		List<Candidate> trials = cases().limit(CASES / 2).flatMap((asked) -> trial(asked).stream()).toList();
		assertThat(trials.stream()
			.flatMap((better) -> trials.stream()
				.filter((worse) -> better.unmet().equals(better.missed().stream().sorted().toList())
						&& worse.missed().containsAll(better.missed()) && worse.missed().size() > better.missed().size()
						&& !better.isLessDurableThan(worse))
				.map((worse) -> !CandidateRanking.isPreferred(worse, better)
						&& Arrays.compare(CandidateRanking.ofVerdicts(better.statuses()),
								CandidateRanking.ofVerdicts(worse.statuses())) < 0)))
			.containsOnly(true);
	}

	@Test
	void noMixOfTheDecidingAnswersWeakensAClusterForAShorterOutage() {
		Stream<Map<String, String>> all = Stream.of(Map.of());
		for (String question : List.of("hosts", "sites", "etcd", "load-balancer")) {
			all = all.flatMap((asked) -> each(asked, question));
		}
		all.forEach((asked) -> steps(asked, "rto", (lax, strict) -> strict.isLessDurableThan(lax)));
		assertThat(this.wrong).isEmpty();
	}

	@Test
	void allowingMoreHostsNeverMissesMore() {
		cases().forEach((asked) -> steps(asked, "hosts", SearchPropertiesTests::missesMore));
		assertThat(this.wrong).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "without-standby=continue&rto=hour", "criticality=internal&replication=strict&backups=s3",
			"rto=45s&reporting=replica&sites=three&etcd=existing",
			"criticality=internal&rpo=zero&without-standby=stop&sites=three",
			"rto=hour&rpo=zero&without-standby=stop&sites=two&second-site=three",
			"without-standby=stop&reporting=replica&sites=two-and-witness",
			"rto=hour&rpo=zero&reporting=replica&layers=separate&sites=distant&etcd=existing" })
	void norDoesItWhereOneNeedCostsAnother(String query) {
		steps(Recommendations.answers(query), "hosts", SearchPropertiesTests::missesMore);
		assertThat(this.wrong).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "criticality", "availability", "rto", "rpo", "host-failures" })
	void aStricterNeedNeverGivesAWeakerCluster(String need) {
		cases().limit(CASES / 3)
			.forEach((asked) -> steps(asked, need,
					(lax, strict) -> isStrongerSomewhere(lax, strict) && !isStrongerSomewhere(strict, lax)));
		assertThat(this.wrong).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "rpo, criticality=lab&workload=large&replication=quorum&sites=distant&hosts=two-and-witness",
			"availability, rto=hour&replication=strict&reporting=replica&routing=advanced&network=routed&hosts=five",
			"host-failures, rto=45s&replication=strict&read-scaling=now&failover-errors=not-tolerated&layers=separate&sites=distant&hosts=five" })
	void norDoesItWhereNoClusterMeetsEverything(String need, String query) {
		steps(Recommendations.answers(query), need,
				(lax, strict) -> isStrongerSomewhere(lax, strict) && !isStrongerSomewhere(strict, lax));
		assertThat(this.wrong).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "rto", "rpo", "availability" })
	void aStricterLimitNeverWorsensItsFigureOnTheSameMachines(String limit) {
		Random random = SeededAnswers.random(20270122);
		Stream<Map<String, String>> known = Stream
			.of("network=aws", "network=azure", "network=gcp", "network=other-cloud",
					"sites=two&criticality=internal&rpo=zero",
					"host-failures=two&rpo=zero&without-standby=continue&sites=two&routing=pooling",
					"host-failures=two&replication=quorum&read-scaling=now&load-balancer=existing")
			.map((query) -> Recommendations.answers(query));
		Stream.concat(known, Stream.generate(() -> SeededAnswers.next(random)).limit(Sweep.cases(8, 300)))
			.forEach((asked) -> {
				Map<Integer, Double> byMachines = new HashMap<>();
				each(asked, limit).forEach((answers) -> trial(answers).ifPresent((trial) -> {
					double figure = figure(trial.assessment(), limit);
					Double laxer = byMachines.put(trial.machines(), figure);
					if (laxer != null && figure > laxer) {
						this.wrong.add(laxer + " became " + figure + " for " + answers);
					}
				}));
			});
		assertThat(this.wrong).isEmpty();
	}

	private static double figure(Assessment cluster, String limit) {
		return switch (limit) {
			case "rto" -> cluster.outage().unbounded() ? Double.POSITIVE_INFINITY : cluster.outage().seconds();
			case "rpo" -> cluster.shape().single() ? Double.POSITIVE_INFINITY : lossInOneFailure(cluster.loss());
			default -> cluster.availability().downtime().minutes();
		};
	}

	/**
	 * The bound after a second failure can grow, because waiting commits allow a higher
	 * lag limit.
	 */
	private static double lossInOneFailure(DataLoss loss) {
		return loss.rare() ? 0 : loss.seconds();
	}

	private static boolean isStrongerSomewhere(Candidate one, Candidate other) {
		List<Boolean> own = guarantees(one);
		List<Boolean> others = guarantees(other);
		return IntStream.range(0, own.size()).anyMatch((index) -> own.get(index) && !others.get(index));
	}

	private static List<Boolean> guarantees(Candidate trial) {
		ClusterPlan plan = trial.sketch();
		Survival survival = trial.assessment().survival();
		return List.of(plan.synchronous().on(), plan.synchronous().strict(), plan.shape().addOns().backedUp(),
				plan.watchdog() != Watchdog.NONE, survival.fatalHosts().isEmpty(),
				plan.advice().answers().is("host-failures", "two") && survival.fatalPairs().isEmpty());
	}

	@Test
	void remediesNeverLeadInACircle() {
		Random random = new Random(1);
		cases().limit(CASES / 8).forEach((start) -> {
			List<Map<String, String>> seen = new ArrayList<>();
			List<Map<String, String>> offers = List.of(start);
			while (!offers.isEmpty()) {
				Recommendation advice = ADVISOR.consult(offers.get(random.nextInt(offers.size())), Map.of());
				seen.add(advice.given());
				offers = remedies(advice).map((change) -> advice.advice().answers().with(change).given()).toList();
				assertThat(offers).as("after %s", seen).noneMatch(seen::contains);
			}
		});
	}

	private static Stream<Map<String, String>> remedies(Recommendation advice) {
		Explanation explanation = advice.explanation();
		return Stream.concat(
				advice.requirements().stream().flatMap((one) -> explanation.remedy(one).stream()).map(Remedy::answers),
				advice.warnings()
					.stream()
					.filter((one) -> !one.effect().fix().isEmpty() && explanation.helps(one))
					.map((one) -> one.effect().fix()))
			.filter((change) -> !change.isEmpty());
	}

	private void steps(Map<String, String> asked, String question, BiPredicate<Candidate, Candidate> isWrong) {
		List<Candidate> trials = each(asked, question).flatMap((one) -> trial(one).stream()).toList();
		IntStream.range(1, trials.size())
			.filter((next) -> isWrong.test(trials.get(next - 1), trials.get(next)))
			.forEach((next) -> this.wrong.add(trials.get(next - 1).missed() + " became " + trials.get(next).missed()
					+ " for " + trials.get(next).sketch().advice().answers().given()));
	}

	private static Stream<Map<String, String>> cases() {
		Random random = SeededAnswers.random(20261228);
		return Stream.generate(() -> SeededAnswers.next(random)).limit(CASES);
	}

	private static Stream<Map<String, String>> each(Map<String, String> answers, String question) {
		return ADVISOR.questionnaire().question(question).options().stream().map((option) -> {
			Map<String, String> changed = new TreeMap<>(answers);
			changed.put(question, option.id());
			return changed;
		});
	}

	private static Optional<Candidate> trial(Map<String, String> answers) {
		RuleBook book = ADVISOR.ruleBook();
		return new Planner(book,
				ImpliedAnswers
					.addTo(ParsedRequest.of(Answers.of(book.questionnaire(), answers), InventoryRequest.EMPTY)))
			.trial();
	}

}
