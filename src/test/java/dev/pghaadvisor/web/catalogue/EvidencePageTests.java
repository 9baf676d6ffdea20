package dev.pghaadvisor.web.catalogue;

import java.util.Map;

import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.InventedEvidence;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the measurements page and its API. */
@Exhaustive
class EvidencePageTests {

	@Nested
	@SpringBootTest(properties = { "spring.datasource.url=jdbc:h2:mem:evidence", "advisor.limits.enabled=false" })
	@AutoConfigureMockMvc
	@Import(InventedEvidence.class)
	class WithRecordings {

		@Autowired
		private MockMvcTester mvc;

		@Test
		void showsEveryRecordingWithWhatBroke() {
			assertThat(this.mvc.get().uri("/evidence")).hasStatusOk()
				.bodyText()
				.contains("simple-3 on Debian 13, ttl 20\u00a0s, synchronous",
						"full-8 on Debian 12, ttl 30\u00a0s, asynchronous", "PostgreSQL 17.11-0+deb13u1",
						"1 of 3 runs failed:", "The address was on two hosts for 0.8 s.",
						"transaction 21.7\u00a0s (21.1–\u206022.2)", "earlier version of these files")
				.doesNotContain("Nothing has been recorded");
		}

		@Test
		void theMatrixTellsMeasuredBrokenOpenAndMissingApart() {
			assertThat(this.mvc.get().uri("/evidence")).bodyText()
				.contains(
						"data-label=\"Simple design, 3 hosts on Debian 13\" class=\"measured\"><a href=\"#debian-13-simple-3",
						"6 runs, 2 settings, 2 failed",
						"data-label=\"Simple design, 3 hosts on Debian 13\" class=\"none\">doesn&#39;t apply")
				.containsPattern("data-label=\"[\\w, ]+ on Debian 1[23]\" class=\"open\">not proven")
				.containsPattern("Clusters without a recording.*\\s*<ul.*<li>Full design, 5 hosts on Debian 13");
		}

		@Test
		void theApiSaysWhatWasMeasured() {
			assertThat(this.mvc.post()
				.uri("/api/v1/advice")
				.contentType(MediaType.APPLICATION_JSON)
				.content("{\"answers\": {\"replication\": \"by-need\"}}")).hasStatusOk()
				.bodyText()
				.contains("\"evidence\":\"measured ", " in 5 runs on Debian 13, 2026-11-25");
		}

	}

	@Nested
	@SpringBootTest(properties = { "spring.datasource.url=jdbc:h2:mem:evidence-none", "advisor.limits.enabled=false" })
	@AutoConfigureMockMvc
	@Import(WithoutRecordings.Nothing.class)
	class WithoutRecordings {

		@Autowired
		private MockMvcTester mvc;

		@Test
		void claimsNothing() {
			assertThat(this.mvc.get().uri("/evidence")).hasStatusOk()
				.bodyText()
				.contains("Nothing has been recorded with this version yet", "not proven")
				.doesNotContain("class=\"measured\"", "class=\"recording\"");
		}

		/**
		 * Spring would also give a configuration in the outer class to the other tests.
		 */
		@TestConfiguration(proxyBeanMethods = false)
		static class Nothing {

			@Bean
			@Primary
			Measurements noMeasurements() {
				return Measurements.of(Map.of());
			}

		}

	}

}
