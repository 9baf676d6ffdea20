package dev.pghaadvisor.web.wizard;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the questions and the recommendation without JavaScript. */
@PagesTest
class WizardPagesTests {

	@Autowired
	private MockMvcTester mvc;

	@Test
	void omitsDefaultsFromTheUrl() {
		MvcTestResult result = this.mvc.get().uri("/advice?criticality=lab&workload=medium").exchange();
		assertThat(result).hasStatus3xxRedirection();
		assertThat(result).redirectedUrl().isEqualTo("/advice?criticality=lab");
		assertThat(this.mvc.get().uri("/advice?criticality=lab")).hasStatusOk();
	}

	@Test
	void eachSuggestedChangeLinksToItsAdviceAndEachReasonToItsRule() {
		assertThat(this.mvc.get().uri("/advice?criticality=internal")).bodyText()
			.containsPattern("href=\"/advice\\?[a-z=&;0-9.-]*criticality=internal[^\"]*\"[^>]*>View result</a>")
			.contains("href=\"/rules?criticality=internal#internal-favours-simple\"");
	}

	@Test
	void flagsASuggestedChangeThatMissesARequirement() {
		assertThat(this.mvc.get().uri("/advice?availability=99.99&read-scaling=now&rpo=zero&rto=30s")).bodyText()
			.contains(">Load balancer: Yes<small> <span>(misses a requirement)</span>", ">Drivers: Several hosts</a>");
	}

	@Test
	void missingAnswersAreMarkedAsAssumed() {
		assertThat(this.mvc.get().uri("/advice")).bodyText().contains("(default)");
		assertThat(this.mvc.get().uri("/advice?criticality=revenue")).bodyText()
			.containsPattern("Based on: <span>[^<]*Earns revenue[^<]*</span>");
	}

	@Test
	void showsABadgeOnQuestionsThatChangeTheDesign() {
		assertThat(badges("all"))
			.contains("What does an outage cost?", "What is the peak write load?", "How many hosts can you use?")
			.doesNotContain("How large is the database?");
	}

	private List<String> badges(String step) {
		String page = new String(
				this.mvc.get().uri("/advisor?step=" + step).exchange().getResponse().getContentAsByteArray(),
				StandardCharsets.UTF_8);
		return Pattern.compile("<legend><span>([^<]*)</span> <span class=\"tag\">key question</span>")
			.matcher(page)
			.results()
			.map((match) -> match.group(1))
			.toList();
	}

	@Test
	void blockedAdviceShowsFixesFirstAndNoWeights() {
		assertThat(this.mvc.get().uri("/advice?hosts=two")).bodyText()
			.containsPattern("<p class=\"actions\">\\s*<a role=\"button\" href=\"/advisor[^\"]*\">Change the answers")
			.doesNotContain("favour simple", "favour full");
	}

	@Test
	void customAssumptionsChangeTheTotalAndStayInTheUrl() {
		assertThat(this.mvc.get().uri("/advice")).bodyText()
			.contains("Change the assumptions", "These assumptions cover failure rates")
			.containsPattern("with \\d+[.]\\d min to spare")
			.doesNotContain("Restore the defaults", "<details open=\"open\">", "assume-crash=");
		assertThat(this.mvc.get().uri("/advice?assume-mistake-minutes=1200")).hasStatusOk()
			.bodyText()
			.contains("Manual repairs take longer than failovers", "Restore the defaults", "600.0 min",
					"value=\"1200\"", "/advisor?assume-mistake-minutes=1200");
	}

	@Test
	void linksPreserveInvalidAssumptions() {
		assertThat(this.mvc.get().uri(URI.create("/advice?assume-crash=%7Bfoo%7D"))).bodyText()
			.contains("href=\"/advisor?assume-crash=%7Bfoo%7D\"");
		assertThat(this.mvc.get().uri(URI.create("/advisor?criticality=business&assume-crash=%7B1%2B1%7D")))
			.redirectedUrl()
			.isEqualTo("/advisor?assume-crash=%7B1%2B1%7D");
	}

	@Test
	void omitsDefaultAssumptionsFromTheUrl() {
		assertThat(this.mvc.get()
			.uri("/advice?criticality=lab&assume-crash=2&assume-mistake=&assume-disk-full=4.0&assume-way-in=0.2"))
			.redirectedUrl()
			.isEqualTo("/advice?criticality=lab&assume-disk-full=4");
	}

	@ParameterizedTest
	@ValueSource(strings = { "-1", "367", "often", "<script>alert(1)</script>" })
	void showsTheValidRangeNextToAnInvalidAssumption(String typed) {
		MvcTestResult result = this.mvc.get().uri("/advice?assume-crash={typed}&assume-mistake=3", typed).exchange();
		assertThat(result).hasStatus(400);
		assertThat(result).bodyText()
			.contains("One number is invalid", "href=\"#assume-crash\"", "id=\"assume-crash-error\"",
					"a number from 0 to 366", "value=\"3\"", "<title>Error: ")
			.doesNotContain("<script>");
	}

	@Test
	void removesInvisibleCharactersFromAssumptions() {
		for (String page : List.of("/advice?hosts=three&", "/advisor?hosts=two&")) {
			assertThat(this.mvc.get().uri(page + "assume-crash={typed}", "\u202eof\u0000ten\u0007")).bodyText()
				.as(page)
				.contains("name=\"assume-crash\" value=\"often\"");
		}
	}

	@Test
	void theQuestionsPagePreservesAssumptions() {
		assertThat(this.mvc.get().uri("/advisor?assume-crash=3")).hasStatusOk()
			.bodyText()
			.contains("<input type=\"hidden\" name=\"assume-crash\" value=\"3\">")
			.doesNotContain("were replaced");
		assertThat(live("/advisor?step=sla&rto=30s&assume-crash=3", "")).hasHeader("HX-Push-Url",
				"/advisor?step=sla&rto=30s&assume-crash=3");
		assertThat(this.mvc.get().uri("/advisor")).bodyText().doesNotContain("assume-");
	}

	@Test
	void aRunningClusterKeepsItsDesignFromPageToPage() {
		String built = "design=simple&size=simple-3&entry=keepalived";
		String html = built.replace("&", "&amp;");
		assertThat(this.mvc.post()
			.uri("/advice")
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.param("rto", "30s")
			.param("size", "simple-3")
			.param("hosts[0].name", "secret")).hasStatusOk()
			.bodyText()
			.contains("href=\"/advisor?rto=30s&amp;" + html + "\"")
			.doesNotContainPattern("href=\"[^\"]*secret");
		assertThat(this.mvc.get().uri("/advisor?step=read-scaling&read-scaling=now&" + built)).hasStatusOk()
			.bodyText()
			.contains("Keep the simple design: 3 hosts", "recommend the full design on 3 hosts",
					"<input type=\"hidden\" name=\"size\" value=\"simple-3\">")
			.doesNotContain("were replaced");
		assertThat(live("/advisor?step=sla&rto=30s&" + built, "https://a/advisor?step=sla&" + built))
			.hasHeader("HX-Push-Url", "/advisor?step=sla&rto=30s&" + built);
		assertThat(this.mvc.get().uri("/advice?read-scaling=now&" + built)).hasStatusOk()
			.bodyText()
			.contains("Keep the simple design: 3 hosts",
					"href=\"/advice?read-scaling=now\">View that recommendation</a>")
			.containsOnlyOnce("<form class=\"inventory\"");
		assertThat(this.mvc.get().uri("/advice/raw/README.md?read-scaling=now&" + built)).hasStatusOk()
			.bodyText()
			.doesNotContain("HAProxy finds");
		assertThat(this.mvc.get().uri("/advice?size=simple-4")).bodyText()
			.contains("has an unknown size or entry point", "Build the simple design");
	}

	@Test
	void unknownAnswersAreReportedAndReplaced() {
		assertThat(this.mvc.get().uri("/advisor?workload=huge&colour=blue")).hasStatusOk()
			.bodyText()
			.contains("huge", "colour", "Medium");
		assertThat(this.mvc.get().uri("/advisor")).bodyText().doesNotContain("were replaced");
	}

	@Test
	void htmxRequestsReturnOnlyTheChangedFragments() {
		MvcTestResult result = this.mvc.get()
			.uri("/advisor?step=read-scaling&criticality=internal&failover-errors=tolerated&read-scaling=now&routing=none")
			.header("HX-Request", "true")
			.header("HX-Current-URL",
					"https://advisor.example.org/advisor?step=read-scaling&criticality=internal&failover-errors=tolerated")
			.exchange();
		assertThat(result).hasStatusOk()
			.hasHeader("HX-Push-Url",
					"/advisor?step=read-scaling&criticality=internal&read-scaling=now&failover-errors=tolerated")
			.containsHeader("Content-Security-Policy");
		assertThat(result.getResponse().getHeaders(HttpHeaders.VARY))
			.contains("HX-Request, HX-History-Restore-Request");
		assertThat(result).bodyText()
			.contains("id=\"changed\"", "Full, 3 hosts", "“Now” instead of “No”", "led to the full design",
					"New reason: ")
			.doesNotContain("<html", "<form", "<script", "id=\"result\"");
	}

	@Test
	void showsTheFilesAndLinesThatAnAnswerChanged() {
		assertThat(live("/advisor?step=sla&rto=30s", "https://advisor.example.org/advisor?step=sla")).bodyText()
			.containsPattern("<h3>\\d+ files, \\d+ lines changed</h3>")
			.contains("/advice/files/hosts/pg1/etc/patroni/config.yml?rto=30s&amp;since=\"");
		assertThat(live("/advisor?step=sla&drivers=single-host", "https://advisor.example.org/advisor?step=sla"))
			.bodyText()
			.doesNotContain("lines changed");
	}

	@Test
	void backAndForwardLoadTheWholePage() {
		assertThat(this.mvc.get()
			.uri("/advisor?step=read-scaling&read-scaling=now")
			.header("HX-Request", "true")
			.header("HX-History-Restore-Request", "true")).hasStatusOk()
			.bodyText()
			.contains("<html", "<form", "id=\"read-scaling-now\" name=\"read-scaling\" value=\"now\" checked");
	}

	@Test
	void normalRequestsReturnTheWholePageWithoutAChangeSummary() {
		MvcTestResult result = this.mvc.get().uri("/advisor?step=read-scaling&read-scaling=now").exchange();
		assertThat(result.getResponse().getHeaders(HttpHeaders.VARY))
			.contains("HX-Request, HX-History-Restore-Request");
		assertThat(result).hasStatusOk()
			.doesNotContainHeader("HX-Push-Url")
			.bodyText()
			.contains("<html", "Full, 3 hosts", "What would change it")
			.doesNotContain("class=\"asked\"");
	}

	@Test
	void unchangedAnswersAddNoHistoryEntry() {
		assertThat(live("/advisor?step=sla&rto=30s", "https://advisor.example.org/advisor?step=sla&rto=30s"))
			.hasStatusOk()
			.hasHeader("HX-Push-Url", "false")
			.bodyText()
			.doesNotContain("class=\"asked\"");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "http://[", "https://a/advisor?rto=%zz", "https://a/advisor?rto=<script>&x=y&rto",
			"javascript:alert(1)", "https://a/advisor?criticality=lab&criticality=internal" })
	void ignoresAMalformedCurrentUrl(String shown) {
		assertThat(live("/advisor?step=sla&rto=30s", shown)).hasStatusOk()
			.bodyText()
			.contains("Simple, 3 hosts")
			.doesNotContain("script");
	}

	@Test
	void reportsAnObsoleteAnswerNextToTheResult() {
		assertThat(live("/advisor?step=sla&rto=10s", "")).hasStatusOk().bodyText().contains("10s", "were replaced");
	}

	@Test
	void sharedHardwareWarningStaysUntilAssumptionsChange() {
		assertThat(this.mvc.get().uri("/advice")).bodyText().contains("% if hosts share hardware");
		assertThat(this.mvc.get().uri("/advice?assume-crash=5")).bodyText().doesNotContain("% if hosts share hardware");
	}

	@Test
	void htmxIsConfiguredForCspAndLoadedOnlyWhereNeeded() {
		assertThat(this.mvc.get().uri("/advisor")).bodyText()
			.contains("\"includeIndicatorStyles\": false", "\"allowEval\": false", "\"allowScriptTags\": false",
					"\"selfRequestsOnly\": true", "\"historyCacheSize\": 0", "/webjars/htmx.org/");
		assertThat(this.mvc.get().uri("/advice")).bodyText().doesNotContain("htmx");
	}

	@Test
	void showsTheVipFieldOnlyIfTheDesignUsesAVip() {
		assertThat(this.mvc.get().uri("/advice")).bodyText().contains("name=\"vip\"");
		assertThat(this.mvc.get().uri("/advice?network=aws")).bodyText()
			.contains("name=\"cluster\"")
			.contains("name=\"probeIntervalSeconds\"", "name=\"probeThreshold\"", "name=\"balancerCidrs\"",
					"subnets that the load balancer sends probes from")
			.doesNotContain("name=\"vip\"", "name=\"virtualRouterId\"");
		assertThat(this.mvc.get().uri("/advice")).bodyText().doesNotContain("name=\"probe", "name=\"balancer");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/advisor?", "/advice?", "/rules?", "/evidence?", "/api?", "/advice/files/README.md?",
			"/compare?b=rto%3D30s&a=" })
	void linksToOtherPagesKeepTheAnswers(String page) {
		String answers = "criticality=revenue&assume-crash=3";
		String address = page + (page.endsWith("=") ? answers.replace("=", "%3D").replace("&", "%26") : answers);
		assertThat(this.mvc.get().uri(URI.create(address)).accept(MediaType.TEXT_HTML)).bodyText()
			.containsPattern("href=\"/advisor\\?criticality=revenue[^\"]*\"[^>]*>Questions</a>")
			.containsPattern("href=\"/rules\\?criticality=revenue[^\"]*\"[^>]*>Rules</a>")
			.containsPattern("href=\"/evidence\\?criticality=revenue[^\"]*\"[^>]*>Evidence</a>");
	}

	@Test
	void linksToRecordingsKeepTheAnswers() {
		assertThat(this.mvc.get().uri("/advice?criticality=internal")).bodyText()
			.contains("\"/evidence?criticality=internal#")
			.doesNotContain("\"/evidence#");
	}

	private MvcTestResult live(String address, String shown) {
		return this.mvc.get().uri(address).header("HX-Request", "true").header("HX-Current-URL", shown).exchange();
	}

}
