package dev.pghaadvisor.support;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;

import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Marks a class of CPU-heavy tests, which wait while a drill is being timed. */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(Heavy.Interceptor.class)
public @interface Heavy {

	/**
	 * Schedules each test separately, so that a drill never waits for a whole test class.
	 */
	class Interceptor implements InvocationInterceptor {

		@Override
		public void interceptBeforeAllMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> method,
				ExtensionContext context) throws Throwable {
			Work.HEAVY.during(invocation::proceed);
		}

		@Override
		public void interceptTestMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> method,
				ExtensionContext context) throws Throwable {
			Work.HEAVY.during(invocation::proceed);
		}

		@Override
		public void interceptTestTemplateMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> method,
				ExtensionContext context) throws Throwable {
			Work.HEAVY.during(invocation::proceed);
		}

		@Override
		public void interceptDynamicTest(Invocation<Void> invocation, DynamicTestInvocationContext test,
				ExtensionContext context) throws Throwable {
			Work.HEAVY.during(invocation::proceed);
		}

	}

	/** A time limit that only a hung process reaches, even on a busy machine. */
	int HANG_MINUTES = 15;

}
