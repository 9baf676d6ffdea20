package dev.pghaadvisor.store;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import dev.pghaadvisor.AdvisorApplication;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.LocalPostgres;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.security.test.web.servlet.setup.SecurityMockMvcConfigurers;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/** Checks that the application survives a database outage, both at startup and later. */
@Requires(Requirement.PROGRAMS)
@ExtendWith(OutputCaptureExtension.class)
@Exhaustive
@TimeLimited
class PostgresOutageIT {

	@Test
	void waitsForTheDatabaseAndRecoversWhenItReturns(CapturedOutput output) throws Exception {
		try (LocalPostgres postgres = LocalPostgres.made()) {
			CompletableFuture<ConfigurableApplicationContext> starting = CompletableFuture
				.supplyAsync(() -> new SpringApplicationBuilder(AdvisorApplication.class).profiles("postgres")
					.run("--server.port=0", "--spring.datasource.url=" + postgres.url(),
							"--spring.datasource.username=postgres", "--advisor.reports.most=2",
							"--spring.datasource.hikari.connection-timeout=1000"));
			for (int attempt = 0; attempt < 600 && !output.getOut().contains("Retrying in"); attempt++) {
				Thread.sleep(100);
			}
			assertThat(output.getOut()).contains("Connection error", "refused", "Retrying in");
			assertThat(starting).isNotDone();
			postgres.start();
			try (ConfigurableApplicationContext context = starting.get()) {
				Reports reports = context.getBean(Reports.class);
				Created kept = reports.create(Recommendations.blocked(), true);
				postgres.stop();
				assertThat(form(context)).hasStatus(503)
					.hasHeader("Retry-After", "5")
					.bodyText()
					.contains("This report can’t be stored", "The database isn’t responding",
							"name=\"cluster\" value=\"orders\"")
					.doesNotContain("reached its report limit");
				// The report wasn't stored, so it doesn't count towards the two-report
				// limit.
				assertThatException().isThrownBy(() -> reports.create(Recommendations.blocked(), true))
					.isNotInstanceOf(StoreFullException.class);
				postgres.start();
				// After errors, the pool waits up to 5 s before retrying
				// (HikariPool.java, PoolEntryCreator).
				await().atMost(Duration.ofMinutes(1))
					.ignoreExceptions()
					.untilAsserted(() -> assertThat(reports.find(kept.token())).isInstanceOf(Lookup.Found.class));
				assertThat(reports.create(Recommendations.blocked(), true)).isNotNull();
			}
		}
	}

	private static MvcTestResult form(ConfigurableApplicationContext context) {
		return MockMvcTester
			.from((WebApplicationContext) context,
					(builder) -> builder.apply(SecurityMockMvcConfigurers.springSecurity()).build())
			.post()
			.uri("/reports")
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.param("cluster", "orders")
			.exchange();
	}

}
