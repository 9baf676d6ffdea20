package dev.pghaadvisor.report;

import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.availability.Event;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.report.document.Brief;
import dev.pghaadvisor.report.view.DesignReasons;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.support.Worded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The cluster that a DBA would build for some answers, and how the report presents it.
 */
class RecommendedClusterTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					hosts=two | full-2w | 3 | replication=sync&watchdog=softdog
					hosts=two&network=aws | simple-2w | 3 | backups=witness
					hosts=two&platform=rhel-9&monitoring=none | full-2w | 3 | backups=witness
					hosts=two&rto=hour&backups=own&team=dba-on-call | simple-1 | 2 | watchdog=none
					criticality=internal&sites=two&hosts=two&team=dba-on-call | simple-1 | 3 | hosts=two
					criticality=mission-critical&platform=debian-12 | full-3 | 4 | replication=sync
					criticality=mission-critical&sites=two-and-witness | full-4w | 6 | replication=strict
					criticality=internal&availability=99.99&team=dba-on-call&monitoring=prometheus | full-3 | 4 | replication=strict
					criticality=internal&host-failures=two | simple-4w | 5 | replication=strict
					criticality=internal&host-failures=two&rpo=minutes | simple-3db_etcd-2etcd | 5 | backups=witness
					write-load=heavy | full-3 | 4 | replication=strict
					without-standby=continue | full-3 | 4 | replication=sync
					read-scaling=now&work=mixed | full-3 | 4 | read-age=reports
					read-scaling=now&reporting=replica | full-3 | 4 | read-fallback=leader
					""")
	void meetsEveryNeedAndIsRebuiltFromItsRecord(String query, String size, int machines, String settings) {
		Recommendation advice = consult(query, Map.of());
		ReportView view = view(advice);
		assertThat(advice.plan().shape().size()).isEqualTo(size);
		assertThat(advice.advice().answers().options()).containsAllEntriesOf(Recommendations.answers(settings));
		assertThat(view.machines()).hasSize(machines);
		assertThat(view.decision().unmet()).isEmpty();
		assertThat(view.headline().english().contains("no automatic failover"))
			.isEqualTo(advice.plan().shape().single());
		assertThat(Components.fingerprint(Recommendations.ADVISOR.consult(advice.settled(), advice.inventory()).plan()))
			.isEqualTo(Components.fingerprint(advice.plan()));
	}

	@ParameterizedTest
	@CsvSource({ "hosts=two&backups=host, simple-1", "hosts=five, full-2w", "hosts=two&replication=quorum, full-3",
			"sites=two-and-witness&backups=host, full-4w", "read-scaling=now&work=mixed, full-3" })
	void aRunningClusterKeepsItsSettings(String query, String size) {
		Map<String, String> recorded = Answers
			.recorded(Recommendations.ADVISOR.questionnaire(), Recommendations.answers(query))
			.options();

		assertThat(Recommendations.generated(Recommendations.answers(query), Map.of("size", size))
			.advice()
			.answers()
			.options()).isEqualTo(recorded);
	}

	@ParameterizedTest
	@CsvSource({ "hosts=two&backups=own&rto=60s, {action.pair}; {action.add-haproxy}",
			"hosts=two&sites=two&rto=60s, {action.sites.two-and-witness}; {action.pair}; {action.add-haproxy}",
			"network=other-cloud&load-balancer=none&drivers=single-host, {action.load-balancer.existing}",
			"availability=99.99&sites=three, {action.team.pager}", "hosts=two&rpo=zero, {action.databases:3}",
			"read-scaling=now&read-age=minutes&rto=60s, {action.read-age.reports}" })
	void aRemedyIsOneActionThatMeetsEverything(String query, @Worded String label) {
		ReportView.Fix fix = view(consult(query, Map.of())).decision().unmet().get(0).fix();
		assertThat(fix.words().english()).isEqualTo(label);
		assertThat(consult(fix.query(), Map.of()).missed()).isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "criticality=internal&hosts=two-and-witness&replication=by-need",
			"hosts=two-and-witness&rpo=zero" })
	void aWitnessLayoutsFixForDataLossMissesNothing(String query) {
		assertThat(consult(new Brief(view(consult(query, Map.of()))).furtherRisks().get(0).fix().query(), Map.of())
			.missed()).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "hosts=one, one-server-has-the-only-copy", "routing=pooling, commits-wait-without-a-replica",
			"hosts=two, pair-continues-alone" })
	void theMainRiskIsAboutThisCluster(String query, String rule) {
		assertThat(new Brief(view(consult(query, Map.of()))).furtherRisks()).extracting(ReportView.Notice::rule)
			.startsWith(rule);
	}

	@Test
	void aFourthDatabaseHostHasAReason() {
		DesignReasons reasons = view(consult("host-failures=two&hosts=five", Map.of())).designReasons();
		assertThat(reasons.topics()
			.stream()
			.filter((topic) -> topic.id().equals("failure-tolerance"))
			.findFirst()
			.orElseThrow()
			.consequence()).contains(said("row.machines.spare", 4), said("row.machines.voters", 5, 1));
	}

	@Test
	void onlyOmittedProbesOfANewClusterAreFast() {
		assertThat(Stream
			.of(Map.<String, Object>of(), Map.of("probeIntervalSeconds", 3),
					Map.of("size", "simple-3", "entry", "external-lb"))
			.map((inventory) -> consult("load-balancer=existing", inventory).plan()
				.inventory()
				.probes()
				.intervalSeconds()))
			.containsExactly(1, 3, 5);
	}

	@Test
	void aLoadBalancerThatTheUserLacksIsOrdered() {
		assertThat(view(consult("network=other-cloud&load-balancer=none", Map.of())).decision().order().toString())
			.contains("1 × Load balancer");
	}

	@Test
	void theTimeToRepairAServerFollowsTheSize() {
		// 9000 GB take 20 hours at 1 Gbit/s, plus the restart.
		assertThat(consult("hosts=one", Map.of("databaseSizeGb", 9000)).assessment()
			.repair(Event.TWO_HOSTS)
			.minutesOnCall()).isEqualTo(21 * 60);
	}

	private static Recommendation consult(String query, Map<String, ?> inventory) {
		return Recommendations.ADVISOR.consult(Recommendations.answers(query), inventory);
	}

	private static ReportView view(Recommendation advice) {
		return new ReportWriter(Recommendations.ADVISOR).view(advice);
	}

}
