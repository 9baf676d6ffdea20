package dev.pghaadvisor.report.reasons;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.SeededAnswers;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.view.Decision;
import dev.pghaadvisor.report.view.DesignReasons.Topic;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.RuleFileException;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.util.FileSystemUtils;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Holds the verdict and "Why this design" to each other, and to the cluster. */
class DesignReasonsTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	private static final ReportWriter WRITER = new ReportWriter(ADVISOR);

	private final Set<String> seen = new TreeSet<>();

	@Test
	@Exhaustive
	void theRowsNeverContradictTheVerdictAndIncludeItsRule() {
		Random random = SeededAnswers.random(20270104);
		Stream
			.concat(Stream
				.of("criticality=internal&workload=large&failover-errors=tolerated", "hosts=one&routing=advanced",
						"network=aws&rto=45s")
				.map(Recommendations::answers), Stream.generate(() -> SeededAnswers.next(random)))
			.map((answers) -> ADVISOR.consult(answers, Map.of()))
			.filter(Recommendation::hasBundle)
			.limit(Integer.getInteger("properties.cases", 120))
			.forEach(this::check);
		assertThat(this.seen).containsExactly("Favour", "ManualFailover", "Prevail", "RequireFull", "SimpleSuffices",
				"tie");
	}

	private void check(Recommendation advice) {
		ReportView view = WRITER.view(advice);
		String answers = advice.given().toString();
		List<Topic> topics = view.designReasons().topics();

		assertThat(topics).as(answers).isNotEmpty().allMatch((topic) -> topic.decides() || !topic.follows().isEmpty());
		if (view.opening().caveat().isEmpty()) {
			assertThat(view.opening().title().english().contains("HAProxy")).as(answers).isNotEqualTo(view.single());
			assertThat(view.opening().toString().split("(?<=[.]) ")).as(answers)
				.hasSize(view.opening().close() ? 4 : 3);
		}
		Finding deciding = new Arguments(advice.advice()).deciding().orElse(null);
		assertThat(topics).as(answers).filteredOn(Topic::decides).hasSize((deciding != null) ? 1 : 0);
		this.seen.add((deciding != null) ? deciding.effect().getClass().getSimpleName() : "tie");
		if (deciding == null) {
			assertThat(view.opening().reason().key()).as(answers).isEqualTo("reason.tie");
		}
		else {
			assertThat(deciding.effect().side()).as(answers).hasValue(advice.advice().design());
			// A platform without files for a standby has a reason of its own.
			assertThat(view.opening().reason().key()).as(answers)
				.isIn("rule." + deciding.rule() + ".lead", "reason." + deciding.rule(), view.single() ? "" : "none");
		}
		if (view.opening().close()) {
			checkOffer(advice, view.decision().other());
		}
	}

	private static void checkOffer(Recommendation advice, Decision.OtherDesign other) {
		Map<String, String> answers = new HashMap<>(Recommendations.answers(other.query()));
		String design = answers.remove("design");
		Recommendation then = ADVISOR.consult(answers, Map.of("design", design));
		assertThat(then.plan().shape().design().id()).as(other.query()).isEqualTo(design);
		assertThat(unmet(then)).as(other.query()).isSubsetOf(unmet(advice));
		assertThat(then.summary().machines()).as(other.query()).isEqualTo(advice.summary().machines());
	}

	private static List<String> unmet(Recommendation advice) {
		return advice.requirements().stream().filter((one) -> !one.met()).map(Requirement::question).toList();
	}

	@Test
	void theDefaultsGetTheirReasonWithoutFiguresAndAreCalledClose() {
		assertThat(view("").opening().toString()).startsWith("Your business depends")
			.endsWith(said("gain.ends") + " " + said("price.no-faster") + " " + said("opening.close"))
			.doesNotContainPattern("\\d");
		assertThat(view("read-scaling=planned").opening().close()).isFalse();
		assertThat(view("read-scaling=now").opening().close()).isFalse();
	}

	@Test
	void theTopicThatCountsMostLeadsEvenIfAnotherHasTheStrongestRule() {
		assertThat(view("availability=99.95&read-scaling=planned").opening().reason().english())
			.startsWith("You plan to read from replicas");
	}

	@Test
	void aChosenDesignOrOneTypedHostHasNoDecidingTopic() {
		ReportView chosen = WRITER.view(ADVISOR.consult(Map.of(), Map.of("design", "simple")));
		assertThat(chosen.opening().title().english()).startsWith(said("opening.chosen.simple"));
		assertThat(chosen.designReasons().topics()).noneMatch(Topic::decides);
		ReportView server = WRITER.view(ADVISOR.consult(Map.of(), Map.of("size", "simple-1")));
		assertThat(server.opening().title() + " " + server.opening()).doesNotContain("HAProxy", said("reason.tie"));
	}

	@Test
	void onlyTheUsersOwnAnswersAreUnmarked() {
		assertThat(view("rpo=zero&availability=not-sure").designReasons()
			.topics()
			.stream()
			.filter((topic) -> topic.id().equals("sla"))
			.findFirst()
			.orElseThrow()
			.said()).isEqualTo("99.9% availability (assumed) · Outages under 60 s (assumed) · No lost data");
	}

	@Test
	void anOwnRuleGetsItsRowAndCanOpenTheVerdict(@TempDir Path folder) throws IOException, RuleFileException {
		FileSystemUtils.copyRecursively(Path.of("rules"), folder);
		Files.writeString(folder.resolve("design.yaml"), """
				- id: our-san-has-a-proxy
				  when: { storage: [san] }
				  then: { require: full }
				  because: Our standard puts HAProxy in front of a SAN.
				  sources: [judgement]
				""", StandardOpenOption.APPEND);
		Advisor own = new Advisor(RuleBook.load(folder, List.of()), Measurements.of(Map.of()));
		ReportView view = new ReportWriter(own).view(own.consult(Map.of("storage", "san"), Map.of()));
		assertThat(view.opening().reason()).hasToString("Our standard puts HAProxy in front of a SAN.");
		Topic environment = view.designReasons().topics().getLast();
		assertThat(environment.said()).contains("What storage do the database hosts have? SAN");
		assertThat(view.comparison().cards().getFirst().because())
			.hasToString("Our standard puts HAProxy in front of a SAN.");
		assertThat(environment.decides()).isTrue();
	}

	private static ReportView view(String query) {
		return WRITER.view(ADVISOR.consult(Recommendations.answers(query), Map.of()));
	}

}
