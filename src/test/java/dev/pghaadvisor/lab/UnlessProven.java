package dev.pghaadvisor.lab;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * With {@code -Dlab.extent=due}, the annotated test runs only if a bundle has changed
 * since its recorded deployment. Without that option, the test always runs.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
@ExtendWith(UnlessProven.Condition.class)
@interface UnlessProven {

	/** Compares the current bundles with the recorded deployments, once per test run. */
	class Condition implements ExecutionCondition {

		private static final boolean PROVEN = "due".equals(System.getProperty("lab.extent"))
				&& Arrays.stream(DeployedBundle.values()).allMatch(DeployedBundle::isProven);

		@Override
		public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
			return (PROVEN && context.getElement()
				.filter((element) -> element.isAnnotationPresent(UnlessProven.class))
				.isPresent())
						? ConditionEvaluationResult.disabled("passed with today's files, see " + DeployedBundle.RECORDS)
						: ConditionEvaluationResult.enabled("not proven yet, or asked for");
		}

	}

}
