package dev.pghaadvisor.web.wizard;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.web.Forms;
import dev.pghaadvisor.web.PagesTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the open questions, the answers derived from them, and pasted hosts. */
@PagesTest
@Exhaustive
class ShortWizardTests {

	@Autowired
	private MockMvcTester mvc;

	@Autowired
	private Advisor advisor;

	@Test
	void everyQuestionThatDecidesTheDesignIsOpenUnderFiveTopics() {
		List<Prompt> prompts = this.advisor.questionnaire().prompts();

		assertThat(prompts).filteredOn((prompt) -> prompt.isAt(Prompt.Place.FIRST))
			.extracting(Prompt::question)
			.containsExactly("criticality", "workload", "existing-data", "availability", "rto", "rpo", "read-scaling",
					"drivers", "routing", "sites", "failover-errors", "host-failures", "hosts", "network",
					"load-balancer", "platform", "team")
			.containsAll(this.advisor.ruleBook()
				.rules()
				.stream()
				.filter((rule) -> rule.effects().stream().anyMatch((effect) -> effect.side().isPresent()))
				.flatMap((rule) -> rule.when().keySet().stream().filter((question) -> !unfolds(question, rule.when())))
				.toList());
		assertThat(prompts).filteredOn((prompt) -> prompt.isAt(Prompt.Place.FOLLOW_UP))
			.noneMatch((prompt) -> prompt.label().isEmpty());
		assertThat(this.mvc.get().uri("/advisor?step=all")).bodyText()
			.containsSubsequence("<h2>Workload", "peak write load", "<h2>SLA", "How long can writes",
					"<h2>Read scaling", "<h2>Failure tolerance", "<h2>Your environment", "Where should backups go");
		assertThat(prompts).as("questions without a valid entry in wizard.yaml")
			.noneMatch((prompt) -> prompt.place().isEmpty() && prompt.label().isEmpty());
	}

	@Test
	void everyMeaningIsOneSentenceAndEveryAssumptionHasItsClause() {
		Questionnaire questionnaire = this.advisor.questionnaire();

		assertThat(questionnaire.questions()).flatExtracting(Question::options)
			.extracting(Option::meaning)
			.noneMatch((meaning) -> meaning.contains(". "));
		assertThat(questionnaire.prompts()).filteredOn((prompt) -> prompt.isAt(Prompt.Place.DETAIL))
			.isNotEmpty()
			.allSatisfy((prompt) -> assertThat(prompt.assume()).containsOnlyKeys(
					questionnaire.question(prompt.question()).options().stream().map(Option::id).toList()));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "?step=workload", "?step=gone" })
	void aLinkWithoutAKnownStepOpensTheFirst(String query) {
		assertThat(this.mvc.get().uri("/advisor" + query)).bodyText()
			.contains("id=\"criticality-lab\"", "Next: SLA")
			.doesNotContain("id=\"rpo-zero\"");
	}

	@Test
	void allOptionsAppearOnASinglePage() {
		assertThat(this.mvc.get().uri("/advisor?step=all")).bodyText()
			.contains(this.advisor.questionnaire()
				.questions()
				.stream()
				.flatMap((question) -> question.options()
					.stream()
					.map((option) -> "id=\"" + question.id() + "-" + option.id() + "\""))
				.toList());
	}

	@Test
	void aSuggestionIsSelectedAndStaysOutOfTheLink() {
		assertThat(this.mvc.get().uri("/advisor?criticality=lab&rto=derived"))
			.hasRedirectedUrl("/advisor?criticality=lab");
		assertThat(this.mvc.get().uri("/advisor?step=sla")).bodyText().doesNotContain("availability-derived");
		assertThat(this.mvc.get().uri("/advisor?step=sla&criticality=lab")).bodyText()
			.contains("name=\"rto\" value=\"derived\" checked");
		assertThat(this.mvc.get().uri("/advisor?step=sla&size=simple-3&rto=60s")).bodyText()
			.as("a running cluster keeps its answer")
			.doesNotContain("rto-derived");
	}

	@Test
	void derivedAnswersNeverChangeDesignSizeOrEntryPoint() {
		Questionnaire questionnaire = this.advisor.questionnaire();
		List<Answers> all = List.of(Answers.of(questionnaire, Map.of()));
		for (String id : List.of("network", "criticality", "hosts", "read-scaling", "routing", "team")) {
			all = all.stream()
				.flatMap((answers) -> questionnaire.question(id)
					.options()
					.stream()
					.map((option) -> answers.with(Map.of(id, option.id()))))
				.toList();
		}

		assertThat(all)
			.filteredOn((answers) -> !layout(answers).equals(layout(answers.with(questionnaire.prompts()
				.stream()
				.filter((prompt) -> prompt.derive().isPresent())
				.collect(Collectors.toMap(Prompt::question, (prompt) -> prompt.derived(answers)))))))
			.map(Answers::given)
			.isEmpty();
	}

	@Test
	void derivesSubnetsFromPastedHosts() {
		String report = Forms
			.create(this.mvc, "addresses", "with", "backups", "own", "hostRows", "yes", "hostList",
					"a 10.8.0.11/22\nb 10.8.1.12\nc 10.8.2.13", "vip", "10.8.0.10")
			.getResponse()
			.getHeader(HttpHeaders.LOCATION);

		assertThat(this.mvc.get().uri(report + "/files/answers.yaml")).bodyText()
			.contains("vip: 10.8.0.10/22", "- 10.8.0.0/22", "name: c");
	}

	@Test
	void reportsAllErrorsTogetherAndKeepsTheInput() {
		String text = "a 10.8.0.11\na 10.8.0.12\nc 10.8.0.300";

		assertThat(Forms.create(this.mvc, "backups", "own", "hostRows", "yes", "hostList", text, "vip", "",
				"databaseMemoryGb", "much"))
			.hasStatus(400)
			.bodyText()
			.contains("value=\"10.8.0.300\"", "hosts-1-name-error", "hosts-2-address-error",
					"Virtual IP: Enter an unused address in 10.8.0.0/24", "databaseMemoryGb-error");
	}

	private String layout(Answers answers) {
		Map<String, String> settings = this.advisor.ruleBook().advise(answers).settings().asMap();
		return settings.get("footprint") + " " + settings.get("entry");
	}

	/** An assumption is open for the only answers with which its rule applies. */
	private boolean unfolds(String question, Map<String, ? extends Collection<String>> when) {
		return this.advisor.questionnaire()
			.prompt(question)
			.open()
			.entrySet()
			.stream()
			.anyMatch(
					(open) -> when.containsKey(open.getKey()) && open.getValue().containsAll(when.get(open.getKey())));
	}

}
