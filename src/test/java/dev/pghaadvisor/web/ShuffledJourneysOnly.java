package dev.pghaadvisor.web;

import dev.pghaadvisor.support.Sweep;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** In a {@link Sweep}'s sample, leaves the fixed journeys to {@link FirefoxHistoryIT}. */
class ShuffledJourneysOnly implements ExecutionCondition {

	@Override
	public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
		boolean fixed = context.getTestMethod()
			.filter((test) -> test.getDeclaringClass() == HistoryJourneys.class)
			.filter((test) -> !test.getName().startsWith("everyMove"))
			.isPresent();
		return (fixed && !Sweep.WHOLE)
				? ConditionEvaluationResult.disabled("the sample plays the fixed journeys in Firefox")
				: ConditionEvaluationResult.enabled("part of this sweep");
	}

}
