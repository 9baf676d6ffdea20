package dev.pghaadvisor.forecast.requirement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.intent.ParsedRequest;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.OutageBound;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Preset;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Builds plans and forecasts for the clusters that the shipped rules recommend. */
class RuleBookTests {

	/** Questions that affect the settings checked by invariants. */
	private static final Set<String> COMPARED = Set.of("criticality", "workload", "write-load", "connections", "rto",
			"rpo", "drivers", "host-failures", "sites", "network", "hosts", "storage", "platform", "read-scaling",
			"read-age", "routing");

	private static final RuleBook BOOK = RuleBook.bundled();

	@Test
	void everyPresetPlanMatchesItsAnswers() {
		assertThat(BOOK.presets()).isNotEmpty();
		for (Preset preset : BOOK.presets()) {
			ClusterPlan plan = plan(preset.answers()).orElseThrow();
			assertThat(plan.hosts()).as(preset.id()).hasSameSizeAs(plan.shape().slots());
			assertThat(Forecasts.of(plan)).as(preset.id()).isNotEmpty();
			assertThat(Assessment.of(plan).availability().terms()).as(preset.id()).isNotEmpty();
		}
	}

	@Test
	void theOtherDesignIsPlannedForTheSameAnswers() {
		for (Preset preset : BOOK.presets()) {
			Answers answers = Answers.of(BOOK.questionnaire(), preset.answers());
			for (Design design : Design.values()) {
				Advice given = BOOK.advise(answers);
				Advice advice = new Advice(answers, design, given.findings(), given.warnings(), List.of(),
						BOOK.settings(answers, design), BOOK.version());
				ClusterPlan plan = Components.plan(advice, Inventory.example(Shape.of(advice)));
				assertThat(plan.shape().design()).as(preset.id()).isEqualTo(design);
			}
		}
	}

	/**
	 * Invariants compare settings from only a few questions. Testing every combination of
	 * three non-default answers covers their interactions.
	 */
	@Test
	@Exhaustive
	void everyUnblockedAnswerTripleMeetsItsRtoOrWarns() {
		List<Question> questions = BOOK.questionnaire()
			.questions()
			.stream()
			.filter((question) -> COMPARED.contains(question.id()))
			.toList();
		Set<Map<String, String>> seen = new HashSet<>();
		int shortfalls = 0;
		for (Map<String, String> answers : changes(questions, 0, 3)) {
			Optional<ClusterPlan> plan = plan(answers);
			if (plan.isEmpty() || !seen.add(settingsAndRto(plan.get()))) {
				continue;
			}
			int worst = OutageBound.of(plan.get(), Forecasts.of(plan.get())).seconds();
			int allowed = plan.get().advice().answers().get(Rto.CHOICE).seconds();
			Optional<Finding> shortfall = Shortfalls.rto(Assessment.of(plan.get()));
			// A single server only gets by if a person has an hour to promote a standby.
			boolean missed = worst > allowed
					|| plan.get().shape().single() && !(allowed == Rto.HOUR.seconds() && plan.get().hasStandbyServer());
			assertThat(shortfall.isPresent()).as(answers.toString()).isEqualTo(missed);
			shortfalls += shortfall.isPresent() ? 1 : 0;
		}
		assertThat(seen).hasSizeGreaterThan(100);
		assertThat(shortfalls).isPositive();
	}

	private static Map<String, String> settingsAndRto(ClusterPlan plan) {
		Map<String, String> key = new HashMap<>(plan.advice().settings().asMap());
		key.put("rto", plan.advice().answers().option("rto"));
		return key;
	}

	private static List<Map<String, String>> changes(List<Question> questions, int from, int most) {
		List<Map<String, String>> all = new ArrayList<>(List.of(Map.of()));
		if (most == 0) {
			return all;
		}
		for (int index = from; index < questions.size(); index++) {
			Question question = questions.get(index);
			for (Map<String, String> more : changes(questions, index + 1, most - 1)) {
				for (Option option : question.options()) {
					if (!option.id().equals(question.defaultOption())) {
						Map<String, String> change = new HashMap<>(more);
						change.put(question.id(), option.id());
						all.add(change);
					}
				}
			}
		}
		return all;
	}

	private static Optional<ClusterPlan> plan(Map<String, String> answers) {
		return Optional.ofNullable(Recommendations.ADVISOR
			.evaluate(ParsedRequest.of(Answers.recorded(BOOK.questionnaire(), answers), InventoryRequest.EMPTY))
			.plan());
	}

}
