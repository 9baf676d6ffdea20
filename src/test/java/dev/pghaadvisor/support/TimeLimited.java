package dev.pghaadvisor.support;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.Tag;

/**
 * Marks {@link Exhaustive} tests that have a time limit, or that wait for a server, a
 * browser or a lock. CI runs the others at a low priority, where they can stall for
 * minutes.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
@Tag("time-limited")
public @interface TimeLimited {

}
