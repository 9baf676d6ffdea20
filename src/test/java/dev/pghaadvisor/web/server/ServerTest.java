package dev.pghaadvisor.web.server;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Base class for tests that share a real server with low limits. On the configured
 * platform, Spring Boot trusts proxies by default.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "spring.datasource.url=jdbc:h2:mem:errors;DB_CLOSE_DELAY=-1", "advisor.limits.per-minute=40",
				"advisor.reports.most=1", "spring.main.cloud-platform=kubernetes" })
@AutoConfigureMockMvc
@Import(ServerTest.Broken.class)
@ExtendWith(OutputCaptureExtension.class)
@interface ServerTest {

	/** Fails in a way that production code never should. */
	@TestConfiguration(proxyBeanMethods = false)
	@RestController
	class Broken {

		@GetMapping("/broken")
		String broken() {
			throw new IllegalStateException("Secret detail");
		}

		@GetMapping("/broken/store")
		String brokenStore() {
			throw new DataAccessResourceFailureException("Secret detail");
		}

	}

}
