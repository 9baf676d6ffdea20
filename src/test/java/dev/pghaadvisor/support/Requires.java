package dev.pghaadvisor.support;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Fetches the programs that the annotated test needs, or skips the test with a reason. If
 * the system property {@code advisor.tests.complete} is set, the test fails instead of
 * being skipped.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@ExtendWith(RequirementCondition.class)
public @interface Requires {

	/** The test's prerequisites. */
	Requirement[] value();

}
