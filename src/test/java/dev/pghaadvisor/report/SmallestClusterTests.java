package dev.pghaadvisor.report;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.forecast.requirement.Requirements;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.report.document.InYaml;
import dev.pghaadvisor.report.view.Decision;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.support.Worded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.support.Sentences.ANY;
import static dev.pghaadvisor.support.Sentences.existing;
import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Every machine serves a stated need, and only stated needs are scored. */
class SmallestClusterTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			criticality=lab&storage=hdd | 3 | {order.disk-and-ssd::20}
			write-load=heavy | 4 | {order.disk-and-ssd::20}
			connections=over-500 | 4 | Pool transactions before you buy RAM
			criticality=revenue&availability=99.99&team=dba-on-call | 4 | {trade.machines:9:4}
			criticality=mission-critical&availability=99.99&team=dba-on-call | 4 | {trade.machines:9:4}
			criticality=mission-critical&host-failures=two | 5 | {row.machines.spare:4}
			sites=two | 5 | {row.sites.server}
			criticality=internal&sites=two-and-witness | 4 | witness
			criticality=mission-critical&workload=large | 9 | large and mission-critical
			criticality=mission-critical&workload=large&host-failures=two | 11 | {row.machines.spare:4}
			failover-errors=not-tolerated | 6 | A broken connection is an incident
			failover-errors=not-tolerated&hosts=three | 4 | {verdict.hosts.beside-backups::3}
			""")
	void ordersOnlyWhatIsNeeded(String query, int machines, @Worded String words) {
		ReportView view = view(query, Map.of());
		assertThat(view.machines()).hasSize(machines);
		assertThat(view + " " + view.details().get()).contains(words);
	}

	@Test
	void noPresetOrdersMoreThanAMoreCriticalOne() {
		Questionnaire questionnaire = Recommendations.ADVISOR.questionnaire();
		List<String> levels = questionnaire.question("criticality").options().stream().map(Option::id).toList();
		List<ClusterPlan> plans = Recommendations.ADVISOR.ruleBook()
			.presets()
			.stream()
			.map((preset) -> Recommendations.ADVISOR.evaluate(preset.answers(), Map.of()).plan())
			.sorted(Comparator.comparing((plan) -> levels.indexOf(plan.advice().answers().option("criticality"))))
			.toList();
		assertThat(plans.stream().map((plan) -> plan.allHosts().size())).isSorted();
		assertThat(plans).extracting((plan) -> plan.shape().size()).containsOnlyOnce("full-8");
	}

	@ParameterizedTest
	@CsvSource({ "existing-data=managed&hosts=one&network=other-cloud&backups=s3&routing=pooling, rto host-failures",
			"replication=quorum, rpo", "platform=rhel-9, monitoring", "team=none, availability" })
	void aDefaultThatAChoiceRulesOutIsAConsequence(String query, String questions) {
		ReportView view = view(query, Map.of());
		assertThat(Recommendations.ADVISOR.evaluate(Recommendations.answers(query), Map.of()).requirements())
			.filteredOn((one) -> !one.met())
			.map((one) -> one.question() + " " + one.status().id())
			.containsExactlyElementsOf(
					Stream.of(questions.split(" ")).map((question) -> question + " consequence").toList());
		assertThat(view.decision().unmet()).isEmpty();
		assertThat(view.toString()).doesNotContain(existing("Your limit is"), said("miss.year.change"),
				existing("managed PostgreSQL"), said("action.platform.debian-13"));
		assertThat(view.tiles()).noneMatch(ReportView.Tile::missed);
	}

	@Test
	void aLimitThatTheUserSetIsStillMissed() {
		assertThat(InYaml.line(view("hosts=one&rto=60s", Map.of()).decision().unmet().get(0))).contains("missed",
				said("miss.rto.server", 60));
	}

	@Test
	void aWeakerClusterIsOnlyOffered() {
		String query = "etcd=existing&sites=three&load-balancer=existing&hosts=five&rto=45s";
		ClusterPlan plan = Recommendations.ADVISOR.evaluate(Recommendations.answers(query), Map.of()).plan();
		assertThat(plan.synchronous().strict()).isTrue();
		assertThat(plan.shape().nodes().databases()).isEqualTo(3);
		assertThat(view(query, Map.of()).decision().requirements().toString())
			.contains(said("verdict.hosts.beside-backups", ANY, 5));
		Decision.Verdict missed = view(query, Map.of("design", "simple")).decision().unmet().get(0);
		assertThat(InYaml.line(missed) + missed.remedy().inYaml()).contains("Outage, missed", "To meet it");
		assertThat(view("hosts=two&etcd=existing&sites=three", Map.of()).decision().unmet().toString())
			.contains(said("verdict.sites.your-etcd"));
	}

	@ParameterizedTest
	@CsvSource({ "hosts=two, 2", "criticality=internal&sites=two&hosts=three, 3" })
	void theVerdictQuotesTheUsersOwnLimit(String query, int limit) {
		ReportView view = view(query, Map.of());
		assertThat(view.decision().requirements().toString()).contains("your limit is " + limit);
		assertThat(view.answered("changed")).isEmpty();
	}

	@Test
	void aVerdictDoesNotDependOnTheRanking() {
		String query = "hosts=two-and-witness&rpo=zero&without-standby=stop&sites=two";
		assertThat(Stream.of(query, query + "&second-site=one")).allSatisfy((one) -> assertThat(Requirements
			.statuses(Recommendations.ADVISOR.evaluate(Recommendations.answers(one), Map.of()).assessment()))
			.containsEntry("host-failures", Requirement.Status.MISSED));
	}

	@Test
	void theAvailabilityOfOneServerFollowsItsSize() {
		assertThat(Stream.of(500, 9000)
			.map((size) -> Recommendations.ADVISOR
				.evaluate(Recommendations.answers("hosts=one"), Map.of("databaseSizeGb", size))
				.assessment()
				.availability()
				.downtime()
				.exactMinutes()))
			.doesNotHaveDuplicates()
			.isSorted();
	}

	private static ReportView view(String query, Map<String, ?> inventory) {
		return new ReportWriter(Recommendations.ADVISOR)
			.view(Recommendations.ADVISOR.consult(Recommendations.answers(query), inventory));
	}

}
