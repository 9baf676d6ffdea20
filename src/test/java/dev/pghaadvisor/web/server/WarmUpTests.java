package dev.pghaadvisor.web.server;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link WarmUp}. */
@Exhaustive
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "spring.datasource.url=jdbc:h2:mem:warm-up")
@ExtendWith(OutputCaptureExtension.class)
@DirtiesContext
class WarmUpTests {

	@Autowired
	private JdbcClient store;

	@Test
	void opensEveryPageWithoutLoggingOrStoring(@Autowired Environment environment, @Autowired Advisor advisor,
			CapturedOutput log) throws Exception {
		WarmUp.openPages(environment);
		assertThat(advisor.effort().remedyTrials().sum()).isPositive();
		assertThat(log.getOut()).doesNotContain("GET /advice", "GET /advisor", "GET /review");
		assertThat(this.store.sql("select count(*) from report").query(Long.class).single()).isZero();
	}

}
