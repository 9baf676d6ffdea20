package dev.pghaadvisor.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.pghaadvisor.bundle.Pairwise;
import dev.pghaadvisor.questionnaire.Answers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Checks the cases from Sandro Servino's article (see {@code docs/simple-or-full.md}).
 */
class ArticleCasesTests {

	private static final RuleBook BOOK = RuleBook.bundled();

	@ParameterizedTest
	@CsvSource({ "lab, SIMPLE", "monitoring, SIMPLE", "internal-tool, SIMPLE", "business, FULL", "shop, FULL",
			"payments, FULL" })
	void presetsProduceTheDesignsRecommendedInTheArticle(String id, Design design) {
		Preset preset = BOOK.presets().stream().filter((one) -> one.id().equals(id)).findFirst().orElseThrow();
		assertThat(advise(preset.answers()).design()).isEqualTo(design);
	}

	@ParameterizedTest
	@CsvSource({ "criticality, mission-critical", "availability, 99.99", "availability, 99.999",
			"failover-errors, not-tolerated", "read-scaling, now", "routing, advanced" })
	void oneStrictRequirementSelectsTheFullDesignEvenForALab(String question, String option) {
		Preset lab = BOOK.presets().get(0);
		Answers answers = Answers.recorded(BOOK.questionnaire(), lab.answers())
			.with(Map.of(question, option, "team", "dba-on-call"));
		assertThat(BOOK.advise(answers).design()).isEqualTo(Design.FULL);
	}

	/** Three hosts are enough for the full design. */
	@ParameterizedTest
	@CsvSource({ "criticality, business", "criticality, revenue", "criticality, mission-critical",
			"availability, 99.95", "availability, 99.99", "availability, 99.999", "read-scaling, now",
			"routing, advanced" })
	void importantDatabasesGetHaproxyOnAnyNumberOfHosts(String question, String option) {
		for (String hosts : List.of("two-and-witness", "three", "five", "eight-or-more")) {
			for (String team : List.of("none", "generalist", "dba-on-call")) {
				Map<String, String> answers = Map.of(question, option, "hosts", hosts, "team", team, "failover-errors",
						"tolerated");
				assertThat(advise(answers).design()).as(answers.toString()).isEqualTo(Design.FULL);
			}
		}
	}

	@Test
	void aMoreExperiencedTeamNeverDowngradesTheDesign() {
		List<String> teams = List.of("none", "generalist", "dba-on-call");
		for (Map<String, String> answers : Pairwise.of(BOOK.questionnaire())) {
			assertThat(teams.stream().map((team) -> {
				Map<String, String> changed = new HashMap<>(answers);
				changed.put("team", team);
				return advise(changed).design();
			}).filter(Objects::nonNull)).as(answers.toString()).isSorted();
		}
	}

	@Test
	void toleratingTwoFailuresTakesFiveEtcdMembersInBothDesigns() {
		assertThat(advise(Map.of("criticality", "internal", "host-failures", "two")).settings().asMap())
			.containsEntry("footprint", "simple-4w");
		assertThat(advise(Map.of("host-failures", "two", "read-scaling", "now")).settings().asMap())
			.containsEntry("footprint", "full-4w");
	}

	@Test
	void omitsReasonsForHaproxyIfItIsNotNeeded() {
		assertThat(advise(Map.of("network", "aws", "criticality", "revenue")).findings()).extracting(Finding::rule)
			.contains("a-balancer-needs-no-router")
			.doesNotContain("revenue-favours-full");
	}

	@Test
	void omitsReasonsAgainstHaproxyIfItIsRequired() {
		assertThat(advise(Map.of("network", "azure")).findings()).extracting(Finding::rule)
			.contains("a-balancer-needs-no-router");
		assertThat(advise(Map.of("network", "azure", "read-scaling", "now")).findings()).extracting(Finding::rule)
			.contains("azure-reads-need-a-read-pool")
			.doesNotContain("a-balancer-needs-no-router");
	}

	@Test
	void twoHostsHaveNoQuorumAndGetAStandbyServer() {
		Advice advice = advise(Map.of("hosts", "two", "criticality", "revenue", "routing", "advanced"));
		assertThat(advice.design()).isEqualTo(Design.SIMPLE);
		assertThat(advice.settings().asMap()).containsEntry("footprint", "simple-1").containsEntry("standby", "server");
		assertThat(advice.findings()).extracting(Finding::rule).contains("two-hosts-have-no-quorum");
	}

	@ParameterizedTest
	@CsvSource({ "two-and-witness", "three" })
	void toleratingTwoFailuresIsBlockedWithFewerThanFiveHosts(String hosts) {
		assertThat(advise(Map.of("host-failures", "two", "hosts", hosts)).design()).isNull();
	}

	@Test
	void zeroLossWithTwoFailuresUsesTwoSynchronousStandbysAndWarnsAboutLatency() {
		Advice advice = advise(Map.of("host-failures", "two", "rpo", "zero"));
		assertThat(number(advice.settings(), "synchronous-node-count")).isEqualTo(2);
		assertThat(advice.warnings()).extracting(Finding::rule)
			.contains("two-synchronous-standbys-wait-for-the-slower");
	}

	@Test
	void twoSitesAreAllowedWithAFailoverWarning() {
		Advice advice = advise(Map.of("sites", "two", "rpo", "minutes"));
		assertThat(advice.design()).isNotNull();
		Finding warning = advice.warnings()
			.stream()
			.filter((one) -> one.rule().equals("two-sites-fail-over-by-decision"))
			.findFirst()
			.orElseThrow();
		assertThat(warning.change().english()).contains("witness", "third site", "standby cluster", "promote.yml");
	}

	@Test
	void sharedHardwareTriggersAProminentWarning() {
		assertThat(advise(Map.of("failure-domains", "shared")).warnings())
			.extracting((each) -> each.message().english())
			.anySatisfy((message) -> assertThat(message).contains("can fail together"));
	}

	@ParameterizedTest
	@CsvSource({ "ssd, moderate, one, same-l2, 20", "nvme, heavy, one, same-l2, 20", "san, low, one, same-l2, 20",
			"san, heavy, one, same-l2, 30", "hdd, low, one, same-l2, 30", "ssd, low, two, same-l2, 30",
			"ssd, low, three, same-l2, 30", "ssd, low, one, aws, 30", "ssd, low, one, gcp, 30",
			"ssd, low, one, azure, 30", "ssd, low, one, routed, 20" })
	void aThirtySecondRtoShortensTimeoutsOnlyIfFiveSecondRetriesAreSafe(String storage, String writes, String sites,
			String network, int ttl) {
		Settings settings = advise(
				Map.of("rto", "30s", "storage", storage, "write-load", writes, "sites", sites, "network", network))
			.settings();
		assertThat(number(settings, "ttl")).isEqualTo(ttl);
		assertThat(number(settings, "loop-wait") + 2 * number(settings, "retry-timeout")).isLessThanOrEqualTo(ttl);
	}

	@Test
	void everyFindingListsTheAnswersThatTriggeredIt() {
		Advice advice = advise(Map.of("read-scaling", "now"));
		assertThat(advice.findings()).filteredOn((one) -> one.effect() instanceof Effect.RequireFull)
			.extracting(Finding::rule, Finding::answers)
			.containsExactly(tuple("reads-need-a-read-pool", Map.of("read-scaling", "now", "network", "same-l2",
					"load-balancer", "unknown", "drivers", "unknown")));
		assertThat(advice.findings()).allSatisfy((one) -> assertThat(one.sources()).isNotEmpty());
	}

	@Test
	void providesTheAlternativeDesignAndItsSettingsOnRequest() {
		Answers answers = Answers.recorded(BOOK.questionnaire(), Map.of());
		assertThat(BOOK.settings(answers, Design.SIMPLE).asMap()).containsEntry("footprint", "simple-3");
		assertThat(BOOK.settings(answers, Design.FULL).asMap()).containsEntry("footprint", "full-3");
	}

	private static Advice advise(Map<String, String> answers) {
		return BOOK.advise(Answers.recorded(BOOK.questionnaire(), answers));
	}

	private static int number(Settings settings, String key) {
		return Integer.parseInt(Objects.requireNonNull(settings.asMap().get(key)));
	}

	@Test
	void aPresetNamedAfterAnAnswerProducesTheSameDesign() {
		BOOK.presets()
			.forEach((preset) -> BOOK.questionnaire()
				.questions()
				.forEach((question) -> question.options()
					.stream()
					.filter((option) -> option.label().equalsIgnoreCase(preset.title()))
					.forEach((option) -> assertThat(advise(preset.answers()).design()).as(preset.title())
						.isEqualTo(advise(Map.of(question.id(), option.id())).design()))));
	}

}
