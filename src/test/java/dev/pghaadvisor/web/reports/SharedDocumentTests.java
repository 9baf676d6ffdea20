package dev.pghaadvisor.web.reports;

import java.util.List;

import dev.pghaadvisor.store.Reports;
import dev.pghaadvisor.store.Snapshot;
import dev.pghaadvisor.store.StoredReport;
import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import dev.pghaadvisor.web.server.ContentPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static org.assertj.core.api.Assertions.assertThat;

/** A share link shows the document that was shared, under today's bar. */
@PagesTest
class SharedDocumentTests {

	private static final String TYPED = "</style></head><body><script>alert(1)</script>";

	@Autowired
	private MockMvcTester mvc;

	@Autowired
	private Reports reports;

	@Autowired
	private JdbcClient database;

	@ParameterizedTest
	@CsvSource({ "en, '', report.html", "de, '', report.html", "en, /details, details.html",
			"de, /details, details.html" })
	void showsTheStoredPageWhichNeedsNothingOfOurs(String language, String route, String page) {
		String token = share("criticality", "revenue", "purpose", TYPED);
		StoredPage stored = new StoredPage(stored(token).pages().text(language + "/" + page).orElseThrow());

		assertThat(stored.language()).isEqualTo(language);
		assertThat(stored.html()).doesNotContain("<script", "<form", "<button", "<link", "href=\"/", "href=\"report",
				" src=");
		assertThat(this.mvc.get().uri("/r/" + token + route).header("Accept-Language", language)).hasStatusOk()
			.hasHeader(ContentPolicy.HEADER, ContentPolicy.allowing(stored.styles()))
			.bodyText()
			.contains(stored.body(), "</main>")
			.doesNotContain(TYPED);
		assertThat(ContentPolicy.allowing(stored.styles())).contains("script-src 'self';", "'sha256-")
			.doesNotContain("unsafe");
	}

	@Test
	void theDownloadHasItsPurposeAuthorAndDate() {
		String token = share("purpose", "Orders", "madeBy", "Operations");

		assertThat(this.mvc.get().uri("/r/" + token + "/report.html")).bodyText()
			.contains(">Orders</b>", ">Operations</b>", "<time datetime=")
			.doesNotContain("report-details.md");
	}

	@Test
	void onlyTheAuthorsRevisionKeepsTheirName() {
		MockHttpServletResponse created = Forms.create(this.mvc, "madeBy", "Operations", "purpose", "Orders")
			.getResponse();
		String path = created.getHeader("Location");

		assertThat(this.mvc.get().uri(path).cookie(created.getCookies())).bodyText().contains("name=\"madeBy\"");
		assertThat(this.mvc.get().uri(path)).bodyText().contains("name=\"purpose\"").doesNotContain("name=\"madeBy\"");
	}

	@Test
	void anOlderReportHasTheDetailsOfItsZipAndWhatThoseLack() {
		String token = share("criticality", "business");
		change(token, "pages = null");

		assertThat(this.mvc.get().uri("/r/" + token)).bodyText()
			.contains("href=\"/r/" + token + "/details")
			.doesNotContain("href=\"report-details.md");
		assertThat(this.mvc.get().uri("/r/" + token + "/details")).bodyText()
			.contains("id=\"zip-details\"", "id=\"connect\"",
					stored(token).snapshot().json().at("/sizes/0/total/english").asString())
			.doesNotContainPattern("href=\"[\\w-]+\\.md");
	}

	@Test
	void theSameAdviceUnderOtherRulesGetsNoSentence() {
		String token = share("criticality", "revenue");
		change(token, "rules_version = 'older'");

		assertThat(this.mvc.get().uri("/r/" + token)).bodyText().doesNotContain("id=\"today\"", "id=\"other-release\"");
		change(token, "generator_version = '0.1.0'");
		assertThat(this.mvc.get().uri("/r/" + token)).bodyText().contains("id=\"other-release\"");
	}

	/** Other entries stand in for other rules. */
	@ParameterizedTest
	@CsvSource({ "criticality, lab, today.without-haproxy", "layers, separate, today.machines",
			"replication, by-need, today.replication", "platform, kubernetes, today.no-design" })
	void otherAdviceGetsOneSentenceAndAFormThatShowsIt(String question, String option, String key) {
		String token = share("criticality", "business");
		change(token, "rules_version = 'older', entered = '{\"%s\": \"%s\"}'".formatted(question, option));

		MvcTestResult page = this.mvc.get().uri("/r/" + token).exchange();
		TodaysAdvice today = (TodaysAdvice) page.getMvcResult().getModelAndView().getModel().get("today");
		assertThat(today.sentence().key()).isEqualTo(key);
		assertThat(today.fields()).containsEntry(question, option);
		assertThat(page).bodyText()
			.containsSubsequence("id=\"today\"", "name=\"" + question + "\"", today.sentence().english(), "</form>");
	}

	/** These are all that later releases read from a report's JSON. */
	@Test
	void todaysJsonHasTheFieldsOfTodaysActions() {
		Snapshot report = stored(share("addresses", "with", "cluster", "orders", "databaseSizeGb", "70", "rpo", "zero",
				"purpose", "Orders"))
			.snapshot();

		assertThat(List.of(report.headline(), report.summary(), report.design())).noneMatch(String::isEmpty);
		assertThat(report.name()).isEqualTo("orders");
		assertThat(report.cover().purpose()).isEqualTo("Orders");
		assertThat(report.hasExampleAddresses()).isTrue();
		assertThat(report.settings()).containsKeys("footprint", "entry", "synchronous-mode");
		assertThat(report.answered()).contains("rpo");
		assertThat(report.carried()).containsEntry("databaseSizeGb", "70");
		assertThat(report.overridesAdvice()).isFalse();
		assertThat(stored(share("design", "simple")).snapshot().overridesAdvice()).isTrue();
	}

	private String share(String... fields) {
		return Forms.create(this.mvc, fields).getResponse().getHeader("Location").substring("/r/".length());
	}

	private StoredReport stored(String token) {
		return FoundReport.of(this.reports.find(token));
	}

	private void change(String token, String columns) {
		this.database.sql("update report set " + columns + " where token = ?").param(token).update();
	}

}
