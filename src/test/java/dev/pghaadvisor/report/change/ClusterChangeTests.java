package dev.pghaadvisor.report.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.questionnaire.Answer;
import dev.pghaadvisor.questionnaire.ChangeEffect;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.report.document.Documents;
import dev.pghaadvisor.report.view.ClusterChange;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.request.RunningClusterChange;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Worded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** What each answer and field does to a running cluster. */
class ClusterChangeTests {

	private static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.of(Map.of()));

	private static final Installed RUNNING = Installed.of(Advised
		.of(ADVISOR, new ClusterRequest(Map.of("criticality", "internal", "replication", "by-need"), Map.of(), null))
		.recommendation()
		.plan());

	@Test
	void everyQuestionAndFieldHasAnEffect() {
		assertThat(Stream.concat(questions().map(Question::id),
				Stream.concat(InventoryFields.ofCluster().stream(), InventoryFields.ofHost().stream())
					.map(InventoryField::id)))
			.allMatch((id) -> FieldEffect.of(ADVISOR.questionnaire(), id).isPresent());
	}

	@Test
	@Exhaustive
	void noAnswerDoesMoreThanItsStatedEffect() {
		List<String> wrong = new ArrayList<>();
		questions().forEach((question) -> question.options().forEach((option) -> {
			ChangeEffect effect = FieldEffect.of(ADVISOR.questionnaire(), question.id()).orElseThrow();
			if (effect.compareTo(ChangeEffect.RESTART) <= 0) {
				ClusterChange change = change(Map.of(question.id(), option.id()), Map.of());
				if (change != null && (effect != ChangeEffect.RESTART && change.postgresql().equals("restart")
						|| effect == ChangeEffect.ADVICE && !change.settings().isEmpty())) {
					wrong.add(question.id() + ": " + option.id() + " " + change.settings());
				}
			}
		}));
		assertThat(wrong).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{} | {} | none | 0 | Nothing
			{} | {postgresqlSettings: {work_mem: 9MB}} | reload | 0 | Change work_mem
			{} | {postgresqlSettings: {max_connections: 900}} | restart | 1 | site.yml
			{} | {postgresqlSettings: {max_connections: 90}} | restart | 0 | max_connections
			{} | {postgresqlSettings: {work_mem: 900MB}} | reload | 0 | New warnings
			{replication: quorum} | {} | reload | 0 | {change.headline.quorum}
			{} | {design: full} | restart | 1 | reshape.yml
			""")
	void aPreviewNamesRestartsAndSwitchovers(String answers, String inventory, String postgresql, int switchovers,
			@Worded String words) {
		ClusterChange change = change(new Yaml().load(answers), new Yaml().load(inventory));
		assertThat(Documents.text(change)).contains(words);
		assertThat(change).extracting(ClusterChange::postgresql, ClusterChange::switchovers)
			.containsExactly(postgresql, switchovers);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{encryption: plain} | {}
			{platform: debian-12} | {}
			{} | {vip: 192.0.2.99/24}
			{} | {locale: en_US.UTF-8}
			{} | {database: shop}
			{} | {interface: ens3}
			""")
	void whatThePlaybooksCantDoHasNoCommands(String answers, String inventory) {
		ClusterChange change = change(new Yaml().load(answers), new Yaml().load(inventory));
		assertThat(change.refusals()).isNotEmpty();
		assertThat(change.commands()).isEmpty();
	}

	@Test
	void aSecondSiteNeedsOpenPorts() {
		assertThat(Documents.text(change(Map.of("sites", "distant"), Map.of("standbyHosts", "dr1 198.51.100.11"))))
			.contains(said("by-hand.standby"));
	}

	@Test
	void aBackupHostOfBothSitesStartsOnce() {
		Map<String, String> answers = Map.of("criticality", "internal", "hosts", "two", "backups", "host");
		Installed pair = Installed.of(ADVISOR.consult(answers, Map.of("standbyHosts", "pg1-b 192.0.2.139")).plan());
		assertThat(Documents.text(change(pair, Map.of(), Map.of("backupHostAddress", "192.0.2.42"))))
			.containsOnlyOnce("pgBackRest starts on backup1");
	}

	@Test
	void aStandbyIsOnlyCopiedAfterASuccessfulUpgrade() {
		Map<String, String> answers = Map.of("criticality", "internal", "hosts", "two", "packages", "pgdg",
				"postgresql", "17");
		Installed pair = Installed.of(ADVISOR.consult(answers, Map.of("standbyHosts", "pg1-b 192.0.2.139")).plan());
		assertThat(change(pair, Map.of("postgresql", "18"), Map.of()).commands()).endsWith(
				"ansible-playbook upgrade.yml -e really=yes && (cd second && ansible-playbook site.yml -e rejoin=copy)",
				"ansible-playbook verify.yml", "(cd second && ansible-playbook verify.yml)");
	}

	private static Stream<Question> questions() {
		return RUNNING.plan().advice().answers().all().stream().map(Answer::question);
	}

	private static ClusterChange change(Map<String, String> otherAnswers, Map<String, Object> otherFields) {
		return change(RUNNING, otherAnswers, otherFields);
	}

	/** Returns null if the rules give no files for the new answers. */
	private static ClusterChange change(Installed running, Map<String, String> otherAnswers,
			Map<String, Object> otherFields) {
		Map<String, String> answers = running.plan().advice().answers().settled();
		answers.putAll(otherAnswers);
		Map<String, Object> inventory = running.plan().record();
		inventory.putAll(otherFields);
		Recommendation wanted = Advised
			.of(ADVISOR, RunningClusterChange.of(new ClusterRequest(answers, inventory, null), ADVISOR, running.plan()))
			.recommendation();
		return wanted.hasBundle() ? Changes.inFolder(ADVISOR, running, List.of(), wanted.plan()) : null;
	}

}
