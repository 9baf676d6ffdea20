package dev.pghaadvisor.web.wizard;

import java.util.List;

import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests the recommendation page without JavaScript. */
@PagesTest
@Exhaustive
class AdvicePageTests {

	@Autowired
	private MockMvcTester mvc;

	@Test
	void omitsUntouchedDefaultsFromTheUrl() {
		MvcTestResult result = this.mvc.get().uri("/advice?criticality=lab&sites=one&preselected=sites").exchange();
		assertThat(result).hasStatus3xxRedirection();
		assertThat(result).redirectedUrl().isEqualTo("/advice?criticality=lab");
		assertThat(this.mvc.get().uri("/advice?criticality=lab")).hasStatusOk();
	}

	@Test
	void eachSuggestedChangeLinksToItsAdviceAndEachReasonToItsRule() {
		assertThat(this.mvc.get().uri("/advice?criticality=internal&replication=by-need")).bodyText()
			.containsPattern(
					"value=\"/advice\\?[a-z=&;0-9.-]*criticality=internal[^\"]*\"[^>]*>Use a synchronous replica</button>");
		assertThat(this.mvc.get().uri("/advice/details?criticality=internal")).bodyText()
			.contains("href=\"/rules?criticality=internal#internal-favours-simple\"");
	}

	@Test
	void everyStepShowsThePooler() {
		for (String step : List.of("/advisor", "/advice")) {
			assertThat(this.mvc.get().uri(step + "?pooler=session")).bodyText()
				.contains(said("drawing.writes", 6000), said("drawn.pooler.writes"));
		}
		assertThat(this.mvc.get().uri("/advice/hosts?pooler=session")).bodyText().contains(">PgBouncer</button>");
	}

	@Test
	void eachTopicLinksToItsQuestionsWithTheSameAnswers() {
		assertThat(this.mvc.get().uri("/advice?rpo=zero&databaseSizeGb=70")).bodyText()
			.containsPattern("href=\"/advisor[?](?=[^\"]*rpo=zero)(?=[^\"]*databaseSizeGb=70)[^\"]*step=sla\"");
		assertThat(this.mvc.get().uri("/advisor?rpo=zero&step=sla")).bodyText().contains("id=\"topic-sla\"");
	}

	@Test
	void offersTheSmallZipAndSaysWhatItLacks() {
		assertThat(this.mvc.get().uri("/advice/hosts?sites=two")).bodyText()
			.containsSubsequence("zip-configs\"", "id=\"about-zip-configs\"", said("verdict.sites.one"));
		assertThat(this.mvc.get().uri("/advice/hosts?hosts=two&backups=own")).bodyText()
			.contains(said("small-zip.two-servers"))
			.doesNotContain("zip-configs");
	}

	@Test
	void theDemoHasItsOwnPageWithoutTheHostsForm() {
		assertThat(this.mvc.get().uri("/advice?pooler=session")).bodyText()
			.contains("href=\"/advice/demo?pooler=session\"");
		assertThat(this.mvc.get().uri("/advice/demo?pooler=session")).bodyText()
			.containsSubsequence("id=\"zip-demo\"", "docker compose up", said("demo.differs.pooler"))
			.doesNotContain("type=\"text\"");
		assertThat(withHosts("/advice/demo")).bodyText().contains("value=\"10.8.0.12\"", "id=\"zip-demo\"");
		assertThat(this.mvc.get().uri("/advice/demo?platform=kubernetes"))
			.hasRedirectedUrl("/advice?platform=kubernetes");
	}

	@Test
	void missingAnswersAreMarkedAsAssumed() {
		assertThat(this.mvc.get().uri("/advice/details")).bodyText().contains("(default)");
		assertThat(this.mvc.get().uri("/advice/details?criticality=revenue")).bodyText()
			.containsPattern("Based on: <span>[^<]*Earns revenue[^<]*</span>");
	}

	@Test
	void blockedAdviceShowsFixesFirstAndNoWeights() {
		assertThat(this.mvc.get().uri("/advice?host-failures=two&hosts=two")).bodyText()
			.containsSubsequence("1. Questions", "What would change it", "id=\"share\"")
			.doesNotContain("favour simple", "favour full");
	}

	@Test
	void customAssumptionsChangeTheTotalAndStayInTheUrl() {
		assertThat(this.mvc.get().uri("/advice/details")).bodyText()
			.contains("Change the assumptions", said("tabs.estimate-leaves-out"))
			.contains("about 3½\u00a0hours", "name=\"assume-restore-minutes\"", "name=\"assume-site\"")
			.doesNotContain("Restore the defaults", "<details open=\"open\">", "assume-crash=");
		assertThat(this.mvc.get().uri("/advice/details?assume-mistake-minutes=1200")).hasStatusOk()
			.bodyText()
			.contains(said("tabs.estimate-leaves-out"), "Restore the defaults", "10\u00a0h", "value=\"1200\"",
					"/advice?assume-mistake-minutes=1200", "action=\"/advice/details#availability\"");
	}

	@Test
	void keepsEachTypedAssumptionInTheUrl() {
		assertThat(this.mvc.get()
			.uri("/advice?criticality=lab&assume-crash=2&assume-mistake=&assume-disk-full=4.0&assume-way-in=0,02"))
			.redirectedUrl()
			.isEqualTo("/advice?criticality=lab&assume-crash=2&assume-way-in=0.02&assume-disk-full=4");
	}

	@Test
	void aTypedAssumptionOutlastsAnswersThatMakeItTheDefault() {
		for (String team : List.of("generalist", "dba-on-call")) {
			assertThat(this.mvc.get().uri("/advisor?team={team}&assume-disk-full-minutes=60", team)).bodyText()
				.contains("name=\"assume-disk-full-minutes\" value=\"60\"");
		}
	}

	@Test
	void aGermanFieldHasADecimalCommaLikeItsHint() {
		assertThat(this.mvc.get().uri("/advice/details?assume-crash=0.05").header("Accept-Language", "de")).bodyText()
			.containsPattern("id=\"assume-crash\"[^>]* value=\"0,05\"");
	}

	@ParameterizedTest
	@ValueSource(strings = { "-1", "367", "often", "<script>alert(1)</script>" })
	void showsTheValidRangeNextToAnInvalidAssumption(String typed) {
		MvcTestResult result = this.mvc.get()
			.uri("/advice/details?assume-crash={typed}&assume-mistake=3", typed)
			.exchange();
		assertThat(result).hasStatus(400);
		assertThat(result).bodyText()
			.contains("One number is invalid", "href=\"#assume-crash\"", "id=\"assume-crash-error\"",
					"a number from 0 to 366", "value=\"3\"", "<title>Error: ")
			.doesNotContain("<script>");
	}

	@Test
	void sharedHardwareWarningStaysUntilAssumptionsChange() {
		assertThat(this.mvc.get().uri("/advice?availability=99.95")).bodyText()
			.contains(said("tile.target-on-separate-hardware", "99.95"));
		assertThat(this.mvc.get().uri("/advice?availability=99.95&assume-crash=5")).bodyText()
			.doesNotContain(said("tile.target-on-separate-hardware", "99.95"));
	}

	@Test
	void showsTheVipFieldOnlyIfTheDesignUsesAVip() {
		assertThat(this.mvc.get().uri("/advice/hosts")).bodyText().contains("name=\"vip\"");
		assertThat(this.mvc.get().uri("/advice/hosts?network=aws")).bodyText()
			.contains("name=\"cluster\"")
			.contains("name=\"probeIntervalSeconds\"", "name=\"probeThreshold\"", "name=\"balancerCidrs\"",
					said("field.balancer-subnets"))
			.doesNotContain("name=\"vip\"", "name=\"virtualRouterId\"");
		assertThat(this.mvc.get().uri("/advice/hosts")).bodyText().doesNotContain("name=\"probe", "name=\"balancer");
	}

	@Test
	void linksToRecordingsKeepTheAnswers() {
		assertThat(this.mvc.get().uri("/advice/details?criticality=internal")).bodyText()
			.contains("\"/evidence?criticality=internal#")
			.doesNotContain("\"/evidence#");
	}

	@Test
	void linksToItsDetailsInsteadOfSendingThem() {
		MvcTestResult page = this.mvc.get().uri("/advice").exchange();
		assertThat(page.getResponse().getContentAsByteArray().length).isLessThan(55_000);
		MvcTestResult details = this.mvc.get().uri("/advice/details").exchange();
		assertThat(page).bodyText().contains("href=\"/advice/details\"").doesNotContain("class=\"tabs\"");
		for (String anchor : List.of("failures", "sizes", "ports", "settings", "answers")) {
			assertThat(details).bodyText().contains("id=\"" + anchor + "\"");
		}
	}

	@Test
	void typedHostsReachTheDetailsAndReturnByPost() {
		assertThat(withHosts("/advice")).bodyText()
			.contains("formaction=\"/advice/details#connect\"")
			.doesNotContain("href=\"/advice/details");
		assertThat(withHosts("/advice/details")).hasStatusOk()
			.bodyText()
			.contains(">10.8.0.12</td>", "value=\"10.8.0.12\"", "name=\"addresses\" value=\"with\"",
					"name=\"assume-crash\" value=\"5\"")
			.doesNotContainPattern("(href|action)=\"[^\"]*10[.]8[.]");
	}

	private MvcTestResult withHosts(String path) {
		var request = this.mvc.post()
			.uri(path)
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.with(SecurityMockMvcRequestPostProcessors.csrf());
		for (int host = 0; host < 3; host++) {
			request.param("hosts[" + host + "].name", "db" + host)
				.param("hosts[" + host + "].address", "10.8.0.1" + host);
		}
		return request.param("vip", "10.8.0.100/24")
			.param("backups", "own")
			.param("addresses", "with")
			.param("assume-crash", "5")
			.exchange();
	}

	@Test
	void aRecordingReplacesTheUsualTime() {
		assertThat(this.mvc.get().uri("/advice")).bodyText()
			.containsPattern("You switch over</th><td>\\d+(?:–\u2060\\d+)?\\hs [(]measured[)]</td><td>\\d+\\hs</td>");
		assertThat(this.mvc.get().uri("/advice/details")).bodyText()
			.doesNotContainPattern("(?i)pgBackRest [^<]*</li>(<li>[^<]*</li>)*<li>These runs had no pooler, backups");
	}

	@Test
	void typedAssumptionsReachTheRisksAndTheRemedies() {
		assertThat(this.mvc.get()
			.uri("/advice?availability=99.99&assume-two-hosts-minutes=30&assume-disk-full-minutes=30&assume-site=0"))
			.bodyText()
			.contains(said("tile.target", "99.99"))
			.doesNotContain("Missed");
		assertThat(this.mvc.get().uri("/advice?assume-disk-full=2")).bodyText()
			.containsPattern("name=\"instead\" value=\"[^\"]*assume-disk-full=2\"");
	}

}
