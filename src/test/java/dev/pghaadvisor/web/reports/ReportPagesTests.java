package dev.pghaadvisor.web.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests storing, sharing and deleting reports, including with hostile input. */
@PagesTest
@Exhaustive
class ReportPagesTests {

	@Autowired
	private MockMvcTester mvc;

	@Autowired
	private JdbcClient database;

	@Test
	void blockedAdviceHasNoOtherDesignToSwitchTo() {
		assertThat(this.mvc.get().uri("/advice?criticality=revenue&host-failures=two&hosts=two")).hasStatusOk()
			.bodyText()
			.contains("What would change it")
			.doesNotContain("design if</h3>");
	}

	@Test
	void aStoredReportHasTheTypedAssumptionsAndNoForm() {
		MvcTestResult created = Forms.create(this.mvc, "assume-crash", "300");
		assertThat(created).hasStatus(303);
		assertThat(this.mvc.get().uri(created.getResponse().getHeader("Location") + "/details")).hasStatusOk()
			.bodyText()
			.contains("The estimate equals an availability", ">300</td>")
			.doesNotContain("Change the assumptions");
	}

	@Test
	void aFormWithErrorsKeepsAssumptionsToo() {
		assertThat(Forms.create(this.mvc, "vip", "192.0.2.11/24", "assume-crash", "300")).hasStatus(400)
			.bodyText()
			.contains("<input type=\"hidden\" name=\"assume-crash\" value=\"300\">");
	}

	@ParameterizedTest
	@ValueSource(strings = { "pg1\n  bind *:1", "../..", "<script>alert(1)</script>", "\u202epg1", "" })
	void showsErrorsForMaliciousNamesNextToTheField(String hostile) {
		List<String> fields = new ArrayList<>(List.of("cluster", "hosts[0].name", "database"));
		if (!hostile.isEmpty()) {
			// These fields can be left empty.
			fields.addAll(List.of("vip", "hostList", "virtualRouterId", "applicationCidrs"));
		}
		for (String field : fields) {
			MvcTestResult result = field.equals("hostList")
					? Forms.create(this.mvc, "addresses", "with", "hostRows", "yes", field, hostile)
					: Forms.create(this.mvc, "addresses", "with", field, hostile);
			assertThat(result).as(field).hasStatus(400);
			assertThat(result).bodyText()
				.contains("aria-invalid=\"true\"", "Nothing was created.")
				.doesNotContain("<script>");
		}
	}

	@Test
	void reportsAnInvalidRoleByLineNumberAndKeepsTheInput() {
		assertThat(Forms.create(this.mvc, "addresses", "with", "databaseRoles",
				"\r\nanalyst app\r\n<b>postgres app\r\nworker app=all"))
			.hasStatus(400)
			.bodyText()
			.contains("Line 3: &quot;&lt;b&gt;postgres&quot; is not a valid database or role name",
					"Line 4: &quot;all&quot; isn&#39;t a valid privilege",
					"\r\nanalyst app\r\n&lt;b&gt;postgres app\r\nworker app=all</textarea>")
			.doesNotContain("Line 1", "Line 2", "<b>postgres app");
	}

	@ParameterizedTest
	@ValueSource(strings = { "1 GB/s", "0", "-5", "999999999999", "<script>alert(1)</script>", "" })
	void reportsInvalidBandwidthNextToItsField(String speed) {
		MvcTestResult result = Forms.create(this.mvc, "databaseLinkMbit", speed, "databaseCores", "77");
		assertThat(result).hasStatus(400);
		assertThat(result).bodyText()
			.contains("aria-invalid=\"true\"", "a whole number from 1 to 400000", "value=\"77\"")
			.contains("Nothing was created.")
			.doesNotContain("<script>");
	}

	@Test
	void tenThousandCharactersCauseAValidationError() {
		assertThat(Forms.create(this.mvc, "cluster", "x".repeat(10_000))).hasStatus(400)
			.bodyText()
			.contains("x".repeat(10_000));
	}

	@Test
	void rejectsAVipThatMatchesAHostAddress() {
		assertThat(Forms.create(this.mvc, "vip", "192.0.2.11/24")).hasStatus(400).bodyText().contains("href=\"#");
		assertThat(Forms.create(this.mvc, "vip", "192.0.2.99/24")).hasStatus(303);
	}

	@Test
	void aStoredReportHasItsOwnPathAndADeletionCookieForThatPathOnly() {
		MvcTestResult result = Forms.create(this.mvc, "addresses", "with");
		String path = result.getResponse().getHeader(HttpHeaders.LOCATION);
		assertThat(path).matches("/r/[A-Za-z0-9_-]{22}");
		assertThat(result.getResponse().getHeader(HttpHeaders.SET_COOKIE)).contains("Path=" + path + ";", "HttpOnly",
				"SameSite=Lax", "Secure");
		MvcTestResult page = this.mvc.get().uri(path).header(HttpHeaders.HOST, "evil.example").exchange();
		assertThat(page).hasStatusOk().bodyText().contains("https://advisor.example.org" + path).doesNotContain("evil");
		assertThat(page).headers().containsHeader("X-Robots-Tag");
		assertThat(this.mvc.get().uri(path + "/files/prepare.sh")).hasStatusOk()
			.hasContentTypeCompatibleWith("text/plain")
			.headers()
			.hasValue(HttpHeaders.CONTENT_DISPOSITION, "inline; filename=\"prepare.sh\"");
		assertThat(this.mvc.get().uri(path + "/files/nothing")).hasStatus(404);
		assertThat(this.mvc.get().uri(path + "/files/")).hasStatus(404);
		assertThat(this.mvc.get().uri(path + "/files")).hasStatus(404);
		assertThat(this.mvc.post().uri(path + "/delete").with(SecurityMockMvcRequestPostProcessors.csrf()))
			.hasStatus(403);
		assertThat(this.mvc.get().uri(path)).hasStatusOk();
	}

	@Test
	void openingTheFormUrlRedirectsToTheQuestions() {
		assertThat(this.mvc.get().uri("/reports")).hasStatus3xxRedirection().hasRedirectedUrl("/advisor");
	}

	@Test
	void deletionIsConfirmedAndShownToLaterVisitors() {
		MvcTestResult created = Forms.create(this.mvc);
		String path = created.getResponse().getHeader(HttpHeaders.LOCATION);
		assertThat(this.mvc.post()
			.uri(path + "/delete")
			.cookie(created.getResponse().getCookies())
			.with(SecurityMockMvcRequestPostProcessors.csrf())).hasStatus(303)
			.headers()
			.hasValue(HttpHeaders.LOCATION, "/deleted");
		assertThat(this.mvc.get().uri("/deleted")).hasStatusOk().bodyText().contains("Your report was deleted");
		assertThat(this.mvc.get().uri(path)).hasStatus(410);
	}

	@Test
	void theTitleShowsTheClusterAndTheVerdict() {
		String path = Forms.create(this.mvc, "addresses", "with", "cluster", "orders")
			.getResponse()
			.getHeader(HttpHeaders.LOCATION);
		assertThat(this.mvc.get().uri(path)).bodyText()
			.containsPattern("<title>orders: We recommend the full design, with HAProxy");
	}

	@Test
	void answersNamesAndAddressesCanBeReusedFromAReport() {
		String path = Forms
			.create(this.mvc, "addresses", "with", "criticality", "lab", "cluster", "orders", "applicationCidrs",
					"198.51.100.0/24, 203.0.113.0/24")
			.getResponse()
			.getHeader(HttpHeaders.LOCATION);
		assertThat(this.mvc.get().uri(path)).bodyText()
			.contains("name=\"cluster\" value=\"orders\"",
					"name=\"applicationCidrs\" value=\"198.51.100.0/24, 203.0.113.0/24\"")
			.doesNotContain("name=\"hosts[2].address\"", "name=\"databaseMemoryGb\"");
		MvcTestResult again = this.mvc.post()
			.uri("/advice")
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.param("criticality", "lab")
			.param("cluster", "orders")
			.exchange();
		assertThat(again).hasStatusOk()
			.bodyText()
			.contains("name=\"cluster\" value=\"orders\"", said("opening.recommend.simple"));
	}

	@Test
	void sharingAddressesIsOptIn() {
		for (String addresses : List.of("example", "examples", "")) {
			String path = Forms.create(this.mvc, "addresses", addresses, "cluster", "orders")
				.getResponse()
				.getHeader(HttpHeaders.LOCATION);
			assertThat(this.mvc.get().uri(path)).bodyText().as(addresses).doesNotContain("orders");
		}
	}

	@Test
	void anObsoleteAnswerRedisplaysTheFormWithoutStoringAReport() {
		long before = reports();
		assertThat(Forms.create(this.mvc, "criticality", "mission-kritical", "cluster", "orders")).hasStatus(400)
			.bodyText()
			.contains("mission-kritical", "value=\"orders\"");
		assertThat(reports()).isEqualTo(before);
	}

	@Test
	void ignoresNamesAndAddressesInALink() {
		assertThat(this.mvc.post().uri("/reports?cluster=orders").with(SecurityMockMvcRequestPostProcessors.csrf()))
			.hasStatus(400);
	}

	@Test
	void coverPageFieldsAreShownAndKeptWithTheAnswers() {
		MvcTestResult created = Forms.create(this.mvc, "madeFor", "the <b>board</b>", "purpose", "orders");
		assertThat(this.mvc.get().uri(String.valueOf(created.getResponse().getHeader(HttpHeaders.LOCATION)))).bodyText()
			.contains(">the &lt;b&gt;board&lt;/b&gt;</b>", "Purpose: <b translate=\"no\">orders</b>",
					"name=\"purpose\" value=\"orders\"", "Decided by")
			.doesNotContain("By: ");
	}

	@Test
	void stripsBidiAndControlCharactersFromInput() {
		MvcTestResult created = Forms.create(this.mvc, "madeFor", "the \u202eboard\u2066\u0085");
		assertThat(this.mvc.get().uri(String.valueOf(created.getResponse().getHeader(HttpHeaders.LOCATION)))).bodyText()
			.contains("For: <b translate=\"no\">the board</b>");
		assertThat(Forms.create(this.mvc, "cluster", "\u202emain\u0085")).hasStatus(400)
			.bodyText()
			.contains("name=\"cluster\" value=\"main\"");
	}

	@Test
	void keepsAllInputWhenTheCoverPageIsInvalid() {
		assertThat(Forms.create(this.mvc, "purpose", "x".repeat(101))).hasStatus(400)
			.bodyText()
			.contains("up to 100 characters", "x".repeat(101), "href=\"#purpose\"");
	}

	@Test
	void nothingIsStoredWithoutACsrfToken() {
		assertThat(this.mvc.post().uri("/reports")).hasStatus(403);
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "/r/short", "/r/AAAAAAAAAAAAAAAAAAAAAA", "/r/AAAAAAAAAAAAAAAAAAAAAA/bundle.zip", "/nowhere" })
	void unknownReportsAreNotFound(String path) {
		assertThat(this.mvc.get().uri(path)).hasStatus(404);
	}

	@Test
	void downloadingStoresNothingAndRefusesInvalidHosts() {
		long before = reports();
		assertThat(Forms.post(this.mvc, "/advice/bundle.zip", "cluster", "orders")).hasContentType("application/zip");
		assertThat(Forms.post(this.mvc, "/advice/bundle.zip", "vip", "10.8.0.300")).hasStatus(400)
			.bodyText()
			.contains("vip-error", "value=\"10.8.0.300\"");
		assertThat(reports()).isEqualTo(before);
	}

	@Test
	void anOlderReportShowsWhatItCarriesOverAndCanDeriveItAgain() {
		String path = Forms.create(this.mvc, "criticality", "lab").getResponse().getHeader(HttpHeaders.LOCATION);
		this.database.sql("update report set entered = null where token = ?")
			.param(path.substring("/r/".length()))
			.update();
		Map<?, ?> again = (Map<?, ?>) this.mvc.get()
			.uri(path)
			.exchange()
			.getMvcResult()
			.getModelAndView()
			.getModel()
			.get("again");
		List<String> fields = new ArrayList<>();
		again.forEach((name, value) -> fields.addAll(List.of(name.toString(), value.toString())));
		assertThat(Forms.post(this.mvc, "/advice", fields.toArray(String[]::new))).bodyText()
			.containsSubsequence("id=\"carried-over\"", "An hour", "Application subnets", "192.0.2.0/24",
					"deriveAgain");
		fields.addAll(List.of("deriveAgain", again.get("carriedOver").toString()));
		assertThat(Forms.post(this.mvc, "/advice", fields.toArray(String[]::new))).hasStatusOk()
			.bodyText()
			.containsSubsequence("name=\"rto\"", "id=\"undo\"")
			.doesNotContainPattern("(?s)id=\"undo\".*name=\"(rto|applicationCidrs)\"");
	}

	private long reports() {
		return this.database.sql("select count(*) from report").query(Long.class).single();
	}

	@Test
	void aReportWithExampleAddressesHasAGenericTitle() {
		String path = Forms.create(this.mvc, "addresses", "example", "cluster", "orders")
			.getResponse()
			.getHeader(HttpHeaders.LOCATION);
		assertThat(this.mvc.get().uri(path)).bodyText()
			.contains("<title>We recommend the ", ">High availability for PostgreSQL</h1>")
			.doesNotContain("orders");
	}

	@Test
	void showsTheCopyLinkButtonOnlyWithJavaScript() {
		String path = Forms.create(this.mvc).getResponse().getHeader(HttpHeaders.LOCATION);
		assertThat(this.mvc.get().uri(path)).bodyText()
			.contains("<span id=\"copy\" data-copy=\"#link\"></span>", "/js/copy-");
	}

}
