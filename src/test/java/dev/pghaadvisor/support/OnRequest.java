package dev.pghaadvisor.support;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs the class only if its system property is set. It's an error to select the class
 * with {@code -Dit.test} without setting that property.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(OnRequest.Condition.class)
public @interface OnRequest {

	/** Name of the system property. */
	String value();

	/** Decides whether the class runs. */
	class Condition implements ExecutionCondition {

		@Override
		public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
			Class<?> test = context.getRequiredTestClass();
			return decide(test.getSimpleName(), test.getAnnotation(OnRequest.class).value(),
					System.getProperty("it.test", ""));
		}

		/**
		 * @param selected the value of {@code -Dit.test}, or empty if all classes run
		 */
		static ConditionEvaluationResult decide(String test, String property, String selected) {
			if (!System.getProperty(property, "").isEmpty()) {
				return ConditionEvaluationResult.enabled("-D" + property + " is given");
			}
			if (selected.contains(test)) {
				throw new IllegalStateException(test + " needs -D" + property + "=..., see docs/lab.md");
			}
			return ConditionEvaluationResult.disabled("runs only with -D" + property);
		}

	}

}
