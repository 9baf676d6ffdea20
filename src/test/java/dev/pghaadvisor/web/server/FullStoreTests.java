package dev.pghaadvisor.web.server;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the responses when the store is full. */
@ServerTest
@Exhaustive
@TimeLimited
class FullStoreTests {

	@Autowired
	private MockMvcTester mvc;

	@BeforeEach
	void fill() {
		MvcTestResult last = create();
		for (int report = 0; report < 2 && last.getResponse().getStatus() == 201; report++) {
			last = create();
		}
		assertThat(last).hasStatus(507);
	}

	@Test
	void apiExplainsTheLimitAndStillOffersBundles() {
		assertThat(create()).hasStatus(507)
			.hasContentType(MediaType.APPLICATION_PROBLEM_JSON)
			.bodyJson()
			.extractingPath("$.detail")
			.asString()
			.contains("report limit");
		assertThat(post("/api/v1/bundle.zip", "127.0.0.22")).hasStatusOk();
	}

	@Test
	void theFormKeepsAllInput() {
		assertThat(form("en")).hasStatus(507)
			.bodyText()
			.contains("This report can’t be stored", "name=\"cluster\" value=\"orders\"",
					"name=\"purpose\" value=\"billing\"", "value=\"example\" checked=\"checked\"",
					"id=\"sharing\" open")
			.doesNotContain("is invalid", "are invalid");
		assertThat(form("de")).hasStatus(507)
			.bodyText()
			.contains("Dieser Bericht kann nicht gespeichert werden", "Limit an Berichten erreicht",
					"Bitten Sie den Betreiber");
	}

	private MvcTestResult form(String language) {
		return this.mvc.post()
			.uri("/reports")
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.header(HttpHeaders.ACCEPT_LANGUAGE, language)
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.remoteAddress("127.0.0.21")
			.param("cluster", "orders")
			.param("purpose", "billing")
			.param("addresses", "example")
			.exchange();
	}

	private MvcTestResult create() {
		return post("/api/v1/reports", "127.0.0.20");
	}

	private MvcTestResult post(String path, String from) {
		return this.mvc.post()
			.uri(path)
			.contentType(MediaType.APPLICATION_JSON)
			.remoteAddress(from)
			.content("{}")
			.exchange();
	}

}
