package dev.pghaadvisor.forecast.requirement;

import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Compares yearly availability with the target, using the shipped rules. */
class ShortfallsTests {

	private static final RuleBook BOOK = RuleBook.bundled();

	@Test
	void rejectsUndeclaredAnswers() {
		assertThatIllegalArgumentException().isThrownBy(() -> Rto.CHOICE.read("6Os"))
			.withMessage(
					"\"6Os\" is not a valid value for rto: did you mean '60s'? (valid: hour, minutes, 60s, 45s, 30s)");
	}

	@Test
	void defaultsMeetTheirTargets() {
		assertThat(missed(Map.of())).isEmpty();
		assertThat(missed(Map.of("availability", "best-effort", "team", "none"))).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "team=none, 99.9, A full disk", "failure-domains=shared, 99.95, Two hosts fail or etcd loses quorum",
			"team=dba-on-call, 99.999, The loss of a site",
			"team=dba-on-call&backups=none&monitoring=none, 99.99, A restore of the whole database" })
	void aMissedTargetNamesItsLargestCause(String query, String target, String cause) {
		Effect.Miss miss = missed(Recommendations.answers(query + "&availability=" + target)).orElseThrow();
		assertThat(miss.message().english()).contains("a target of " + target + "% allows",
				"The largest causes are “" + cause + "”");
	}

	private static Optional<Effect.Miss> missed(Map<String, String> answers) {
		Advice advice = BOOK.advise(Answers.of(BOOK.questionnaire(), answers));
		ClusterPlan plan = Components.plan(advice, Inventory.example(Shape.of(advice)));
		return Shortfalls.availability(Assessment.of(plan)).map(Finding::effect).map(Effect.Miss.class::cast);
	}

}
