package dev.pghaadvisor.web.review;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.fit.FactsCode;
import dev.pghaadvisor.review.Reviews;
import dev.pghaadvisor.review.check.ConfigChecks;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the review's pages and its API. */
@PagesTest
@ExtendWith(OutputCaptureExtension.class)
@Exhaustive
class ReviewPagesTests {

	private static final String SECRET = "Zq7wXk93";

	private static final String PASTE = Reviews.example().replace("<hidden>", SECRET);

	@Autowired
	private MockMvcTester mvc;

	@Test
	void theStartPageLeadsToAnExampleInTwoClicks() {
		assertThat(this.mvc.get().uri("/")).bodyText().contains("href=\"/review\"");
		assertThat(this.mvc.get().uri("/review")).bodyText()
			.contains("href=\"/review/example\"", "/review/checks/failsafe-off");
		assertThat(this.mvc.get().uri("/review/example")).bodyText()
			.contains("The full design", "What the review understood", "192.0.2.100", "Fix these first",
					"download=\"review.md\"", "/advisor?")
			.containsSubsequence("Will it fail over?", "Fix these first", "What the review understood");
		assertThat(this.mvc.get().uri("/review/example").header(HttpHeaders.ACCEPT_LANGUAGE, "de")).bodyText()
			.contains("Die virtuelle IP bleibt")
			.doesNotContain("??");
	}

	@Test
	void neitherTheResultNorARefusalNorTheLogRepeatsASecret(CapturedOutput log) {
		assertThat(this.mvc.post()
			.uri("/review")
			.multipart()
			.file(new MockMultipartFile("files", "<b>.txt", "text/plain", PASTE.getBytes(StandardCharsets.UTF_16))))
			.hasStatusOk()
			.bodyText()
			.contains("&lt;b&gt;.txt, line")
			.doesNotContain(SECRET, "<b>.txt");
		assertThat(this.mvc.post().uri("/review").multipart().param("paste", PASTE).param("patroni", "newest"))
			.hasStatus(400)
			.bodyText()
			.contains("Enter the version of patroni", "value=\"newest\"")
			.doesNotContain(SECRET);
		assertThat(api("{\"files\": [" + SECRET)).hasStatus(400).bodyText().doesNotContain(SECRET);
		assertThat(log.getAll()).doesNotContain(SECRET);
	}

	@Test
	void showsTheCorrectionOfEachPlace() {
		String paste = "ttl: 30\npostgresql:\n  pg_hba:\n  - host replication repl all md5\n  - host shop web all md5\n";
		assertThat(this.mvc.post().uri("/review").multipart().param("paste", paste)).bodyText()
			.contains("host replication repl &lt;each member", "host shop web &lt;each proxy host");
	}

	@Test
	void theApiReturnsFindingsUnknownsAndAForecast() {
		MvcTestResult result = api(JsonMapper.shared()
			.writeValueAsString(Map.of("files", List.of(Map.of("name", "all.txt", "text", PASTE)), "versions",
					Map.of("patroni", "3.0.2-1"))));
		assertThat(result).hasStatusOk()
			.bodyJson()
			.isLenientlyEqualTo("{design: 'full', forecast: {unbounded: false, synchronous: false}}");
		assertThat(result).bodyJson()
			.extractingPath("$.findings[1]")
			.asMap()
			.containsAllEntriesOf(
					Map.of("check", "etcd3-lock-bug", "severity", "data-loss", "file", "all.txt", "line", 4));
		assertThat(result).bodyJson().extractingPath("$.unknown[*].check").asArray().contains("etcd-too-few-members");
		assertThat(api("{\"files\": [{\"text\": \"" + "a".repeat(2_100_000) + "\"}]}")).hasStatus(413)
			.bodyText()
			.contains("2 MB");
		assertThat(api("{\"file\": []}")).hasStatus(400);
	}

	@Test
	void theWizardKeepsTheReviewedCluster() {
		String reviewed = FactsCode.PARAMETER + "=" + FactsCode.write(Reviews.of(PASTE).existing());
		assertThat(this.mvc.get().uri("/review/example")).bodyText().contains(reviewed).doesNotContain("rpo=");
		for (String page : List.of("/advisor", "/advice")) {
			assertThat(this.mvc.get().uri(page + "?rpo=zero&" + reviewed)).hasStatusOk()
				.bodyText()
				.contains("Your cluster lacks", "Data loss: missed.", reviewed)
				.doesNotContain("was ignored");
		}
		assertThat(this.mvc.get().uri("/advisor")).bodyText().doesNotContain("callout fit");
		assertThat(this.mvc.get().uri("/review/collect.sh")).bodyText().startsWith("#!/bin/sh");
	}

	@Test
	void everyCheckHasAPage() {
		ConfigChecks.ALL.forEach((check) -> assertThat(this.mvc.get().uri("/review/checks/" + check.id())).hasStatusOk()
			.bodyText()
			.contains(check.title().english().replace("'", "&#39;")));
		assertThat(this.mvc.get().uri("/review/checks/none")).hasStatus(404);
	}

	private MvcTestResult api(String json) {
		return this.mvc.post().uri("/api/v1/review").contentType(MediaType.APPLICATION_JSON).content(json).exchange();
	}

}
