package dev.pghaadvisor.lab.deploy;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import java.util.List;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * With {@code -Dlab.extent=due}, the annotated test runs only if its bundle has changed
 * since its recorded deployment. That is the full bundle for {@link FullDeploymentIT},
 * and the simple one for other tests. Without that option, the test always runs.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
@ExtendWith(UnlessProven.Condition.class)
public @interface UnlessProven {

	/** Compares the current bundles with the recorded deployments, once per test run. */
	class Condition implements ExecutionCondition {

		private static final List<DeployedBundle> PROVEN = "due".equals(System.getProperty("lab.extent"))
				? Arrays.stream(DeployedBundle.values()).filter(DeployedBundle::isProven).toList() : List.of();

		@Override
		public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
			DeployedBundle bundle = context.getTestClass().filter(FullDeploymentIT.class::equals).isPresent()
					? DeployedBundle.FULL : DeployedBundle.SIMPLE;
			return (PROVEN.contains(bundle) && context.getElement()
				.filter((element) -> element.isAnnotationPresent(UnlessProven.class))
				.isPresent())
						? ConditionEvaluationResult.disabled("passed with today's files, see " + DeployedBundle.RECORDS)
						: ConditionEvaluationResult.enabled("not proven yet, or asked for");
		}

	}

}
