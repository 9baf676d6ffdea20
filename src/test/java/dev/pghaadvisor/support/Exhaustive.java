package dev.pghaadvisor.support;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.Tag;

/**
 * Marks a test that {@code mvn verify} leaves to CI, such as a {@link Sweep}, a run of
 * Ansible or the details of a page. These tests run with {@code -Pexhaustive}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
@Tag("exhaustive")
public @interface Exhaustive {

}
