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

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests the questions and how answers carry over between pages, without JavaScript. */
@PagesTest
class WizardPagesTests {

	@Autowired
	private MockMvcTester mvc;

	@Test
	void showsABadgeOnQuestionsThatChangeTheDesign() {
		assertThat(badges("all"))
			.contains("How critical is the database?", "Should etcd and HAProxy have their own hosts?",
					"How many hosts can you use?")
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
	void linksPreserveInvalidAssumptions() {
		assertThat(this.mvc.get().uri(URI.create("/advice?assume-crash=%7Bfoo%7D"))).bodyText()
			.contains("href=\"/advisor?assume-crash=%7Bfoo%7D\"");
		assertThat(this.mvc.get()
			.uri(URI.create("/advisor?criticality=business&preselected=criticality&assume-crash=%7B1%2B1%7D")))
			.redirectedUrl()
			.isEqualTo("/advisor?assume-crash=%7B1%2B1%7D");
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
		assertThat(live("/advisor?step=sla&rto=30s&assume-crash=3", "")).hasHeader("HX-Replace-Url",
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
			.contains("formaction=\"/advisor\"", "name=\"size\" value=\"simple-3\"",
					"href=\"/rules?rto=30s&amp;" + html + "\"")
			.doesNotContainPattern("href=\"[^\"]*secret");
		assertThat(this.mvc.get().uri("/advisor?step=read-scaling&read-scaling=now&" + built)).hasStatusOk()
			.bodyText()
			.contains(said("opening.keep.simple"), "recommend the full design on 3 hosts",
					"<input type=\"hidden\" name=\"size\" value=\"simple-3\">")
			.doesNotContain("were replaced");
		assertThat(live("/advisor?step=sla&rto=30s&" + built, "https://a/advisor?step=sla&" + built))
			.hasHeader("HX-Replace-Url", "/advisor?step=sla&rto=30s&" + built);
		assertThat(this.mvc.get().uri("/advice?read-scaling=now&" + built)).hasStatusOk()
			.bodyText()
			.contains(said("opening.keep.simple"),
					"value=\"/advice?read-scaling=now\" data-offer>View that recommendation</button>")
			.containsOnlyOnce(" id=\"hosts\"");
		assertThat(this.mvc.get().uri("/advice/raw/README.md?read-scaling=now&" + built)).hasStatusOk()
			.bodyText()
			.doesNotContain(said("summary.full"));
		assertThat(this.mvc.get().uri("/advice?size=simple-4")).bodyText()
			.contains("has an unknown size or entry point", said("opening.recommend.full"));
	}

	@Test
	void unknownAnswersAreReportedAndReplaced() {
		assertThat(this.mvc.get().uri("/advisor?workload=huge&colour=blue")).hasStatusOk()
			.bodyText()
			.contains("huge", "colour", "50–500 GB");
		assertThat(this.mvc.get().uri("/advisor")).bodyText().doesNotContain("were replaced");
	}

	@Test
	void htmxRequestsReturnOnlyTheChangedFragments() {
		MvcTestResult result = this.mvc.get()
			.uri("/advisor?step=read-scaling&criticality=internal&failover-errors=tolerated&read-scaling=now&routing=none&preselected=routing")
			.header("HX-Request", "true")
			.header("HX-Current-URL",
					"https://advisor.example.org/advisor?step=read-scaling&criticality=internal&failover-errors=tolerated")
			.exchange();
		assertThat(result).hasStatusOk()
			.hasHeader("HX-Replace-Url",
					"/advisor?step=read-scaling&criticality=internal&read-scaling=now&failover-errors=tolerated")
			.containsHeader("Content-Security-Policy");
		assertThat(result.getResponse().getHeaders(HttpHeaders.VARY)).contains("HX-Request");
		assertThat(result).bodyText()
			.contains("id=\"changed\"", said("opening.need.full"), "“Now” leads to the full design")
			.doesNotContain("<html", "<form", "<script", "id=\"result\"");
	}

	@Test
	void thePanelShowsTheDrawingAndThreeFiguresInsteadOfFiles() {
		assertThat(live("/advisor?step=sla&rto=30s", "https://advisor.example.org/advisor?step=sla")).bodyText()
			.containsSubsequence("class=\"verdict\"", "class=\"value\"", "class=\"value\"", "class=\"value\"",
					"class=\"drawing")
			.doesNotContain("<pre", "config.yml");
	}

	@Test
	void anUpdateRedrawsOnlyItsOwnStep() {
		assertThat(live("/advisor?step=sla&criticality=lab", "/advisor")).bodyText()
			.contains("id=\"suggested-rto\"", "id=\"assumed-sla\"")
			.doesNotContain("id=\"suggested-backups\"", "<input");
	}

	@Test
	void normalRequestsReturnTheWholePageWithoutAChangeSummary() {
		MvcTestResult result = this.mvc.get().uri("/advisor?step=read-scaling&read-scaling=now").exchange();
		assertThat(result.getResponse().getHeaders(HttpHeaders.VARY)).contains("HX-Request");
		assertThat(result).hasStatusOk()
			.doesNotContainHeader("HX-Replace-Url")
			.bodyText()
			.contains("<html", said("opening.need.full"))
			.doesNotContain("class=\"asked\"");
	}

	@Test
	void unchangedAnswersHaveNoChangeSummary() {
		assertThat(live("/advisor?step=sla&rto=30s", "https://advisor.example.org/advisor?step=sla&rto=30s"))
			.hasStatusOk()
			.hasHeader("HX-Replace-Url", "/advisor?step=sla&rto=30s")
			.bodyText()
			.doesNotContain("class=\"asked\"");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "http://[", "https://a/advisor?rto=%zz", "https://a/advisor?rto=<script>&x=y&rto",
			"javascript:alert(1)", "https://a/advisor?criticality=lab&criticality=internal" })
	void ignoresAMalformedCurrentUrl(String shown) {
		assertThat(live("/advisor?step=sla&rto=30s", shown)).hasStatusOk()
			.bodyText()
			.contains(said("opening.recommend.full"))
			.doesNotContain("script>", "script&gt;", "javascript");
	}

	@Test
	void reportsAnObsoleteAnswerNextToTheResult() {
		assertThat(live("/advisor?step=sla&rto=10s", "")).hasStatusOk().bodyText().contains("10s", "were replaced");
	}

	@Test
	void htmxIsConfiguredForCspAndLoadedOnlyWhereNeeded() {
		assertThat(this.mvc.get().uri("/advisor")).bodyText()
			.contains("\"includeIndicatorStyles\": false", "\"allowEval\": false", "\"allowScriptTags\": false",
					"\"selfRequestsOnly\": true", "\"historyCacheSize\": 0", "/webjars/htmx.org/");
		assertThat(this.mvc.get().uri("/advice")).bodyText().doesNotContain("htmx");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/advisor?", "/advice?", "/rules?", "/evidence?", "/api?", "/advice/files/README.md?" })
	void linksToOtherPagesKeepTheAnswers(String page) {
		String answers = "criticality=revenue&assume-crash=3";
		String address = page + (page.endsWith("=") ? answers.replace("=", "%3D").replace("&", "%26") : answers);
		assertThat(this.mvc.get().uri(URI.create(address)).accept(MediaType.TEXT_HTML)).bodyText()
			.containsPattern("href=\"/advisor\\?criticality=revenue[^\"]*\"[^>]*>Plan a cluster</a>")
			.containsPattern("href=\"/rules\\?criticality=revenue[^\"]*\"[^>]*>Rules</a>")
			.containsPattern("href=\"/evidence\\?criticality=revenue[^\"]*\"[^>]*>Evidence</a>");
	}

	private MvcTestResult live(String address, String shown) {
		return this.mvc.get().uri(address).header("HX-Request", "true").header("HX-Current-URL", shown).exchange();
	}

	@Test
	void oneButtonTakesTheOtherDesignWhereItIsPossible() {
		assertThat(this.mvc.get().uri("/advice")).bodyText()
			.contains(said("opening.close"), "value=\"/advice?design=simple\"");
		assertThat(this.mvc.get().uri("/advice?design=simple")).bodyText()
			.contains(said("opening.chosen.simple"), "name=\"design\" value=\"simple\"")
			.doesNotContain("was ignored");
		assertThat(this.mvc.get().uri("/advice/raw/answers.yaml?design=simple")).bodyText().contains("size: simple-3");
		assertThat(this.mvc.get().uri("/advice?routing=advanced")).bodyText().doesNotContain("design=simple");
	}

}
