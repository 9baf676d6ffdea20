package dev.pghaadvisor.report.reasons;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.SeededAnswers;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.view.Comparison;
import dev.pghaadvisor.report.view.DesignReasons.Topic;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.support.Worded;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** The rows name every costly decision, and the comparison shows what its link gives. */
class DecisionEffectsTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	private static final ReportWriter WRITER = new ReportWriter(ADVISOR);

	private static final Map<String, Function<ClusterPlan, Object>> FACTS = Map.of("machines",
			(plan) -> plan.shape().nodes().withoutProxies(), "replication", ClusterPlan::synchronous, "sites",
			(plan) -> List.of(OtherSite.of(plan).map((other) -> other.shape().nodes().hosts()),
					Assessment.of(plan).survival().spansSites()));

	private final Set<String> seen = new TreeSet<>();

	@Test
	@Exhaustive
	void aRowNamesWhateverOneAnswerChanges() {
		Random random = SeededAnswers.random(20270112);
		Stream.concat(Stream.of(Map.<String, String>of()), Stream.generate(() -> SeededAnswers.next(random)))
			.map((answers) -> ADVISOR.consult(answers, Map.of()))
			.filter(Recommendation::hasBundle)
			.limit(Sweep.cases(3, 8))
			.forEach((before) -> {
				for (Question question : ADVISOR.questionnaire().questions()) {
					Map<String, String> answers = before.given();
					answers.put(question.id(), question.options().get(random.nextInt(question.options().size())).id());
					Recommendation after = ADVISOR.consult(answers, Map.of());
					if (after.hasBundle()) {
						check(before, after);
					}
				}
			});
		assertThat(this.seen).containsExactly("design", "machines", "replication", "sites");
	}

	private void check(Recommendation before, Recommendation after) {
		String change = before.given() + " to " + after.given();
		ClusterPlan plan = after.plan();
		FACTS.forEach((subject, fact) -> {
			// The opening explains a single server, so no row does.
			boolean inOpening = subject.equals("machines") && plan.shape().single();
			if (!inOpening && !fact.apply(before.plan()).equals(fact.apply(plan))) {
				this.seen.add(subject);
				assertThat(about(subject, after)).as(change).isNotEmpty().isNotEqualTo(about(subject, before));

				assertThat(about("replication.never", after) + about("replication.local", after)
						+ about("replication.standby", after))
					.as(change)
					.matches((text) -> text.isEmpty() == plan.synchronous().on());
				assertThat(about("replication.always", after).isEmpty()).as(change)
					.isNotEqualTo(plan.synchronous().strict());
				assertThat(about("sites", after).contains("standby")).as(change)
					.isEqualTo(OtherSite.of(plan).isPresent());
			}
		});
		if (before.advice().design() != after.advice().design()) {
			this.seen.add("design");
			assertThat(RuleReasons.behindVerdict(after)).as(change).isNotEqualTo(RuleReasons.behindVerdict(before));
		}
	}

	private static String about(String subject, Recommendation advice) {
		return rows(advice).stream()
			.flatMap((row) -> row.follows().stream())
			.filter((sentence) -> sentence.key().startsWith("row." + subject))
			.map(Message::english)
			.collect(Collectors.joining(" "));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			criticality=internal&rpo=zero            | sla | {row.replication.no-loss-allowed} | false
			criticality=business&rpo=seconds         | sla | {row.replication.our-default} | false
			criticality=business                     | sla | {row.replication.our-default} | false
			network=routed                           | environment | {row.machines.haproxy-subnet} | true
			criticality=business                     | sla | {row.replication.always}       | false
			sites=two                                | failure-tolerance | {row.sites.server} | false
			""")
	void aRowSaysWhatItsAnswersDid(String query, String row, @Worded String effect, boolean decides) {
		Topic topic = rows(consult(query)).stream().filter((one) -> one.id().equals(row)).findFirst().orElseThrow();
		assertThat(topic.consequence()).contains(effect);
		assertThat(topic.decides()).isEqualTo(decides);
	}

	@Test
	void aTypedSizeIsShownAsTyped() {
		assertThat(rows(ADVISOR.consult(Map.of(), Map.of("databaseSizeGb", 3000))).get(0).said()).endsWith("3000 GB");
	}

	@ParameterizedTest
	@CsvSource({ "criticality=business, 1, 4, false", "rpo=minutes, 1, 4, true",
			"criticality=mission-critical&workload=large, 0, 4, true" })
	void anOfferLeadsToAClusterThatMeetsEverything(String query, int row, int machines, boolean strict) {
		Recommendation offered = consult(rows(consult(query)).get(row).offers().get(0).fix().query());
		assertThat(machines(offered.plan())).isEqualTo(machines);
		assertThat(offered.plan().synchronous().strict()).isEqualTo(strict);
		assertThat(offered.requirements()).allMatch(Requirement::met);
	}

	@Test
	void theComparisonShowsTheClusterBehindItsLink() {
		Random random = SeededAnswers.random(20270113);
		Stream
			.concat(Stream.of(consult("criticality=mission-critical&workload=large")),
					Stream.generate(() -> ADVISOR.consult(SeededAnswers.next(random), Map.of())))
			.filter((advice) -> advice.explanation().otherDesign().isPresent()
					&& advice.advice().allows(advice.advice().design().other()))
			.limit(Sweep.cases(10, 30))
			.forEach((advice) -> {
				Recommendation linked = ADVISOR.consult(advice.given(),
						Map.of("design", advice.advice().design().other().id()));
				assertThat(column(advice, 1)).as(advice.given().toString()).isEqualTo(column(linked, 0));
			});

	}

	private static List<Object> column(Recommendation advice, int design) {
		Comparison.Card card = DesignCards.of(advice).cards().get(design);
		return List.of(card.title(), card.drawing(), card.timelines(), card.gains(), card.costs());
	}

	@Test
	void fewerMachinesNameWhatTheSharedHostsCost() {
		Topic workload = rows(consult("criticality=mission-critical&workload=large")).get(0);
		assertThat(workload.offers().get(0).remedy().givesUp().toString()).contains(said("trade.shared-haproxy"));
	}

	@Test
	void aMetOutageLimitNamesASlowerLossOfASite() {
		assertThat(consult("sites=two-and-witness&rto=45s").requirements())
			.anyMatch((one) -> one.met() && one.reason().english().contains(said("verdict.rto.whole-site")));
		assertThat(consult("sites=three").requirements())
			.noneMatch((one) -> one.reason().english().contains(said("verdict.rto.whole-site")));
	}

	@Test
	void aClaimNamesItsConditions() {
		assertThat(consult("hosts=two&rto=hour&backups=own").requirements())
			.anyMatch((one) -> one.reason().english().contains(said("verdict.rto.office-hours")));
	}

	@ParameterizedTest
	@CsvSource({ "packages=distribution, true", "packages=pgdg, false", "postgresql=17, false" })
	void onlyUsersOfDebiansPatroniAreWarnedOfIt(String query, boolean warned) {
		assertThat(consult("platform=debian-12&" + query).warnings()
			.stream()
			.anyMatch((one) -> one.because().english().contains("Patroni 3.0.2"))).isEqualTo(warned);
	}

	private static List<Topic> rows(Recommendation advice) {
		return WRITER.view(advice).designReasons().topics();
	}

	private static int machines(ClusterPlan plan) {
		return OtherSite.of(plan).map(OtherSite::total).orElse(plan.allHosts().size());
	}

	private static Recommendation consult(String query) {
		return ADVISOR.consult(Recommendations.answers(query), Map.of());
	}

}
