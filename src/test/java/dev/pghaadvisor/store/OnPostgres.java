package dev.pghaadvisor.store;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import dev.pghaadvisor.support.LocalPostgres;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.parallel.ResourceLock;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.ContextConfiguration;

/** Runs the store tests against a real PostgreSQL server, one class at a time. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Requires(Requirement.PROGRAMS)
@ResourceLock("postgres")
@SpringBootTest(classes = StoreOnly.class, webEnvironment = WebEnvironment.NONE)
@ActiveProfiles("postgres")
@ContextConfiguration(initializers = OnPostgres.Address.class)
@interface OnPostgres {

	/** Starts the server when the first context needs it. */
	class Address implements ApplicationContextInitializer<ConfigurableApplicationContext> {

		@Override
		public void initialize(ConfigurableApplicationContext context) {
			TestPropertyValues
				.of("spring.datasource.url=" + LocalPostgres.shared().url(), "spring.datasource.username=postgres")
				.applyTo(context);
		}

	}

}
