package dev.pghaadvisor.web.wizard;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Rule;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests what a user gets who accepts what the wizard and the presets offer. */
@PagesTest
@Exhaustive
class SafeDefaultsTests {

	private static final String HOSTS = "db1 10.8.0.11\ndb2 10.8.0.12\ndb3 10.8.0.13";

	@Autowired
	private MockMvcTester mvc;

	@Autowired
	private Advisor advisor;

	@Test
	void presetsAboveLabAreFitForProductionAndMeetTheirTargets() {
		this.advisor.ruleBook().presets().forEach((preset) -> {
			Recommendation one = this.advisor.consult(preset.answers(), Map.of());
			boolean production = !preset.id().equals("lab");
			AddOns addOns = one.plan().shape().addOns();
			assertThat(List.of(addOns.backedUp(), addOns.monitoring())).as(preset.id()).containsOnly(production);
			assertThat(one.missed()).as(preset.id()).isZero();
			assertThat(one.warnings()).extracting(Finding::rule).doesNotContain("nothing-stops-a-hanging-leader");
		});
	}

	@Test
	void theWizardSuggestsBackupsAboveLab() {
		assertThat(this.mvc.get().uri("/advisor?step=environment")).bodyText()
			.contains("Suggested: Backup host", "We already have backups");
		assertThat(this.mvc.get().uri("/advisor?step=environment&criticality=lab")).bodyText()
			.contains("Suggested: No backups");
		assertThat(answersFile("routing=pooling&workload=small")).contains("backups: host", "pooler: transaction",
				"databaseCores: 2");
		assertThat(answersFile("backups=none")).contains("backups: none");
	}

	@Test
	void aDerivedAnswerIsShownAsAssumedAndNeverDecidesTheDesign() {
		assertThat(this.mvc.get()
			.uri(Forms.create(this.mvc, "criticality", "internal").getResponse().getHeader(HttpHeaders.LOCATION)))
			.bodyText()
			.contains("<strong>Internal tool</strong>", ", Outages under an hour,", "The others are defaults");
		Answers wizard = Answers.of(this.advisor.questionnaire(), Map.of());
		assertThat(this.advisor.ruleBook()
			.rules()
			.stream()
			.filter((rule) -> rule.effects().stream().anyMatch(Effect::decides))
			.map(Rule::when))
			.isNotEmpty()
			.noneMatch((when) -> when.keySet()
				.stream()
				.anyMatch((question) -> wizard.derives(question)
						&& suggestions(question, when).anyMatch(when.get(question)::contains)));
	}

	/** Every option that the wizard can choose for a question while a rule holds. */
	private Stream<String> suggestions(String question, Map<String, Set<String>> rule) {
		Prompt.Derivation way = this.advisor.questionnaire().prompt(question).derive().orElseThrow();
		return Stream.concat(Stream.of(this.advisor.questionnaire().question(question).defaultOption()),
				Stream.concat(way.options().values().stream(),
						way.cases().stream().filter((one) -> canBothHold(one.when(), rule)).map(Prompt.Case::then)));
	}

	private static boolean canBothHold(Map<String, List<String>> one, Map<String, Set<String>> other) {
		return one.keySet()
			.stream()
			.filter(other::containsKey)
			.noneMatch((question) -> Collections.disjoint(one.get(question), other.get(question)));
	}

	@Test
	void noSingleAnswerInTheWizardMissesTheOutageLimitThatItAssumes() {
		this.advisor.questionnaire()
			.prompts()
			.stream()
			// A stated limit is no assumption.
			.filter((prompt) -> prompt.isAt(Prompt.Place.FIRST) && !prompt.question().equals("rto"))
			.forEach((prompt) -> this.advisor.questionnaire()
				.question(prompt.question())
				.options()
				.stream()
				// Without automatic failover, no outage limit can be met.
				.filter((option) -> !(prompt.question().equals("hosts") && List.of("one", "two").contains(option.id())))
				.forEach((option) -> assertThat(
						this.advisor.consult(Map.of(prompt.question(), option.id()), Map.of()).warnings())
					.as(option.id())
					.extracting(Finding::rule)
					.doesNotContain("rto-not-met")));
	}

	@Test
	void aPageItsFormAndItsFilesUseTheSameHardware() {
		assertThat(this.mvc.get().uri("/advice?workload=large")).bodyText().contains("64\u00a0GB of RAM");
		assertThat(this.mvc.get().uri("/advice/hosts?workload=large")).bodyText()
			.contains("name=\"databaseMemoryGb\" value=\"\"")
			.containsPattern("id=\"databaseMemoryGb-hint\".*Default: 64<")
			.doesNotContain("placeholder");
		assertThat(answersFile("workload=large")).contains("databaseMemoryGb: 64");
	}

	@Test
	void threeHostsWithoutABackupTargetGetFilesAndTheRiskBesideTheVerdict() {
		assertThat(Forms.create(this.mvc, "hostRows", "yes", "hostList", HOSTS, "vip", "10.8.0.10")).hasStatus(400)
			.bodyText()
			.contains(said("backups.elsewhere"), "id=\"about-backups\"");
		String report = Forms
			.create(this.mvc, "backups", "none", "hostRows", "yes", "hostList", HOSTS, "vip", "10.8.0.10")
			.getResponse()
			.getHeader(HttpHeaders.LOCATION);
		assertThat(this.mvc.get().uri(report)).bodyText()
			.containsSubsequence("id=\"verdict\"", "<details class=\"grave\">", "You have no backups");
		assertThat(this.mvc.get().uri(report + "/bundle.zip")).hasStatusOk();
	}

	@Test
	void singleAddressesAndNestedSubnetsAreAccepted() {
		String report = Forms
			.create(this.mvc, "addresses", "with", "applicationCidrs", "10.4.0.7, 10.5.1.0/24, 10.5.0.0/16")
			.getResponse()
			.getHeader(HttpHeaders.LOCATION);
		assertThat(this.mvc.get().uri(report + "/files/answers.yaml")).bodyText()
			.contains("- 10.4.0.7/32\n  - 10.5.0.0/16\n")
			.doesNotContain("10.5.1.0");
	}

	@Test
	void loadedHostsTravelThroughTheWizardButNeverInALink() {
		assertThat(this.mvc.post()
			.uri("/advisor")
			.contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.with(SecurityMockMvcRequestPostProcessors.csrf())
			.param("size", "simple-3")
			.param("hosts[0].address", "10.8.0.11")).bodyText()
			.contains("method=\"post\"", "name=\"hosts[0].address\" value=\"10.8.0.11\"", "hx-post=")
			.doesNotContain("hx-get")
			.doesNotContainPattern("(href|action|address)=\"[^\"]*10[.]8[.]");
	}

	@Test
	void theEvidencePageSaysThatTheLabUsesContainers() {
		assertThat(this.mvc.get().uri("/evidence")).bodyText()
			.contains("in containers")
			.doesNotContain("virtual machines");
	}

	private String answersFile(String query) {
		return new String(this.mvc.get()
			.uri("/advice/raw/answers.yaml?" + query)
			.exchange()
			.getResponse()
			.getContentAsByteArray(), StandardCharsets.UTF_8);
	}

}
