package dev.pghaadvisor.web.files;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests {@code files=configs} on every route of the zip. */
@PagesTest
@Exhaustive
class ScriptZipRoutesTests {

	@Autowired
	private MockMvcTester mvc;

	@Autowired
	private JdbcClient database;

	@Test
	void everyRouteGivesTheSameBytesAndTheAnsibleZipStaysTheDefault() {
		String request = "{\"answers\": {\"sites\": \"two\"}}";
		MvcTestResult api = post("/api/v1/bundle.zip?files=configs", request);
		assertThat(api.getResponse().getHeader(HttpHeaders.CONTENT_DISPOSITION)).contains("-configs.zip");
		assertThat(api.getResponse().getHeaders("Advisor-Notice")).contains(said("verdict.sites.one"));
		String report = "/r/" + created(request).path("token").asString();
		for (String route : new String[] { "/advice/bundle.zip?sites=two&", report + "/bundle.zip?" }) {
			assertThat(bytes(route + "files=configs")).isEqualTo(api.getResponse().getContentAsByteArray());
			assertThat(bytes(route + "files=full")).isEqualTo(bytes(route))
				.isNotEqualTo(bytes(route + "files=configs"));
			assertThat(this.mvc.get().uri(route + "files=config")).hasStatus(400);
		}
		assertThat(this.mvc.get().uri(report)).model()
			.extractingByKey("stored")
			.extracting("smallZip")
			.asString()
			.contains("offered=true", said("verdict.sites.one"));
		assertThat(post("/api/v1/bundle.zip?files=", request)).hasStatus(400)
			.bodyText()
			.contains("full, configs or demo");
	}

	@Test
	void everyRouteGivesTheSameDemoWithoutTheUsersNames() {
		String request = "{\"answers\": {\"pooler\": \"session\"}, \"inventory\": {\"cluster\": \"orders\"}}";
		MvcTestResult api = post("/api/v1/bundle.zip?files=demo", request);
		assertThat(api.getResponse().getHeaders("Advisor-Notice")).containsExactly(said("demo.differs.pooler"));
		assertThat(bytes("/advice/bundle.zip?pooler=session&files=demo"))
			.isEqualTo(api.getResponse().getContentAsByteArray());
		String shared = this.mvc.get()
			.uri("/r/" + created(request).path("token").asString() + "/bundle.zip?files=demo")
			.exchange()
			.getResponse()
			.getHeader(HttpHeaders.LOCATION);
		assertThat(bytes(shared)).isEqualTo(api.getResponse().getContentAsByteArray());
		assertThat(this.mvc.get().uri("/advice/demo?pooler=session")).bodyText().contains(said("demo.differs.pooler"));
		for (String design : new String[] { "simple", "full" }) {
			assertThat(this.mvc.get()
				.uri("/advice/bundle.zip?files=demo&design=" + design)
				.exchange()
				.getResponse()
				.getHeader(HttpHeaders.CONTENT_DISPOSITION))
				.matches("attachment; filename=\"demo-" + design + "-\\w{6}[.]zip\"");
		}
	}

	@Test
	void theStartPageLeadsToOneDemoAndEachDesignHasItsOwn() {
		assertThat(this.mvc.get().uri("/")).bodyText().containsOnlyOnce("href=\"/advice/demo");
		assertThat(this.mvc.get().uri("/advice/demo")).bodyText()
			.contains("This demo has the full design", "docker compose up");
		assertThat(this.mvc.get().uri("/advice/demo?criticality=internal")).bodyText()
			.contains("This demo has the simple design");
	}

	@Test
	void twoServersAreRefused() {
		String request = "{\"answers\": {\"hosts\": \"two\", \"backups\": \"own\"}}";
		assertThat(post("/api/v1/bundle.zip?files=configs", request)).hasStatus(422)
			.bodyText()
			.contains(said("small-zip.two-servers"));
		assertThat(this.mvc.get().uri("/advice/bundle.zip?hosts=two&backups=own&files=configs")).hasStatus(404);
		assertThat(this.mvc.get().uri("/r/" + created(request).path("token").asString() + "/bundle.zip?files=configs"))
			.hasStatus(404);
	}

	@Test
	void aKeptServerReturnsToTheFormWithTheReason() {
		assertThat(Forms.post(this.mvc, "/advice/bundle.zip", "existing-data", "same", "keptHost", "pg1", "files",
				"configs"))
			.hasStatus(400)
			.bodyText()
			.contains(said("small-zip.kept-host"), "name=\"keptHost\" value=\"pg1\"");
	}

	@Test
	void deletingAReportRemovesBothZips() {
		JsonNode report = created("{\"inventory\": {\"cluster\": \"both-zips\"}}");
		String token = report.path("token").asString();
		var zips = this.database.sql("select artifact_sha256, configs_sha256 from report where token = ?")
			.param(token)
			.query()
			.singleRow()
			.values();
		assertThat(zips).doesNotContainNull().doesNotHaveDuplicates();
		assertThat(this.mvc.delete()
			.uri("/api/v1/reports/" + token)
			.header(HttpHeaders.AUTHORIZATION, "Bearer " + report.path("deletionToken").asString())).hasStatus(204);
		assertThat(this.database.sql("select sha256 from artifact").query().singleColumn())
			.doesNotContainAnyElementsOf(zips);
	}

	private JsonNode created(String request) {
		return JsonMapper.shared().readTree(post("/api/v1/reports", request).getResponse().getContentAsByteArray());
	}

	private MvcTestResult post(String route, String json) {
		return this.mvc.post().uri(route).contentType(MediaType.APPLICATION_JSON).content(json).exchange();
	}

	private byte[] bytes(String route) {
		MvcTestResult result = this.mvc.get().uri(route).exchange();
		assertThat(result).hasStatusOk();
		return result.getResponse().getContentAsByteArray();
	}

}
