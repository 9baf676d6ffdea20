package dev.pghaadvisor.support;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.Tag;

/**
 * Marks a slow test, such as a sweep over many inputs or a run of Ansible. These tests
 * run with {@code -Pexhaustive}, as in CI.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
@Tag("exhaustive")
public @interface Exhaustive {

}
