package dev.pghaadvisor.forecast.requirement;

import java.util.Map;
import java.util.Optional;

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

import static dev.pghaadvisor.support.Sentences.said;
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

	@Test
	void showsBothNumbersAndAFixWhenTheTargetIsMissedWithNoOneOnCall() {
		Effect.Miss miss = missed(Map.of("team", "none")).orElseThrow();
		assertThat(miss.message().english())
			.matches("The estimated availability is 99[.]\\d+%[.] Your target is 99[.]9%[.]");
		assertThat(miss.change().english()).startsWith(said("miss.year.staffed", "99.95"))
			.endsWith(" Alternatively, lower the target.");
	}

	@Test
	void suggestsSpreadingHostsThatShareHardware() {
		assertThat(
				missed(Map.of("failure-domains", "shared", "availability", "99.95")).orElseThrow().change().english())
			.startsWith(said("miss.year.spread", "99.95"));
		assertThat(
				missed(Map.of("failure-domains", "shared", "availability", "99.99")).orElseThrow().change().english())
			.startsWith(said("miss.year.both"));
	}

	@Test
	void noDesignMeetsFiveNines() {
		assertThat(missed(Map.of("availability", "99.999", "team", "dba-on-call")).orElseThrow().change().english())
			.isEqualTo(said("miss.year.lower"));
	}

	private static Optional<Effect.Miss> missed(Map<String, String> answers) {
		Advice advice = BOOK.advise(Answers.of(BOOK.questionnaire(), answers));
		ClusterPlan plan = Components.plan(advice, Inventory.example(Shape.of(advice)));
		return Shortfalls.availability(Assessment.of(plan)).map(Finding::effect).map(Effect.Miss.class::cast);
	}

}
