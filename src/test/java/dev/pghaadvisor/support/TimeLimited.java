package dev.pghaadvisor.support;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.Tag;

/**
 * Marks {@link Exhaustive} unit tests that have a time limit, or that wait for a program
 * or a lock. CI runs the others at the lowest priority, where they can stall for minutes.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
@Tag("time-limited")
public @interface TimeLimited {

}
