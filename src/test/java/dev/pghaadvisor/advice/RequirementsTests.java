package dev.pghaadvisor.advice;

import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.settings.Watchdog;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.request.Advised;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.advice.Recommendations.ADVISOR;
import static dev.pghaadvisor.advice.Recommendations.answers;
import static dev.pghaadvisor.advice.Recommendations.hosts;
import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Checks the verdicts, the changes that they offer, and the wizard's suggestions. */
class RequirementsTests {

	private static final String PAYMENTS = "criticality=mission-critical&rpo=zero&host-failures=two&team=dba-on-call";

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			rpo=zero | rpo | met | ''
			rpo=zero&platform=debian-12 | rpo | met | ''
			rpo=zero&sites=two | rpo | missed | sites=two-and-witness
			rpo=zero&without-standby=continue | rpo | missed | without-standby=stop
			rpo=zero&without-standby=continue&sites=distant&platform=rhel-9 | rpo | missed | without-standby=stop
			rpo=zero&hosts=two-and-witness | rpo | missed | hosts=three
			replication=quorum&rpo=seconds | rpo | missed | replication=strict
			replication=quorum&rpo=minutes | rpo | met | ''
			hosts=one&backups=none | availability | consequence | backups=host
			hosts=one&host-failures=one | host-failures | missed | hosts=two
			hosts=one&criticality=internal&rto=hour | rto | not-covered | hosts=two
			availability=99.99 | availability | missed | sites=two&team=pager
			rto=30s | rto | missed | rto=45s
			sites=two&hosts=three | hosts | met | ''
			sites=two&hosts=two-and-witness | hosts | met | ''
			hosts=two&rto=hour&backups=own | rto | not-covered | hosts=two-and-witness
			hosts=two&rto=hour&backups=own&team=dba-on-call | rto | met | ''
			network=routed&hosts=three | hosts | met | ''
			network=routed&hosts=three&drivers=single-host | drivers | not-covered | hosts=five
			platform=rhel-9&existing-data=same | existing-data | not-covered | platform=debian-13
			platform=rhel-9&sites=two | sites | missed | platform=debian-13
			routing=pooling&pooler=none | routing | not-covered | pooler=session
			""")
	void aVerdictComesWithTheSmallestChange(String query, String question, String status, String change) {
		Recommendation advice = wizard(query, Map.of());
		Requirement verdict = verdict(advice, question);
		assertThat(verdict.status().id()).isEqualTo(status);
		assertThat(advice.explanation().remedy(verdict).map(Remedy::answers).orElse(Map.of()))
			.isEqualTo(answers(change));
	}

	@ParameterizedTest
	@CsvSource({ "'', replication=strict&monitoring=prometheus&without-standby=stop",
			"criticality=internal, replication=strict&monitoring=none", "criticality=lab, replication=by-need",
			"criticality=internal&rpo=minutes, replication=by-need",
			"criticality=internal&hosts=two-and-witness, replication=sync",
			"criticality=internal&rpo=zero, replication=quorum&without-standby=stop",
			"platform=debian-12&rpo=zero, replication=by-need&without-standby=stop", "sites=three, replication=strict",
			"workload=small, connections=under-100&write-load=low", "network=aws, backups=s3" })
	void suggestionsFollowTheAnswers(String query, String suggested) {
		assertThat(wizard(query, Map.of()).advice().answers().options()).containsAllEntriesOf(answers(suggested));
	}

	@Test
	void theDefaultsAndPresetsMeetEveryRequirement() {
		assertThat(wizard("", Map.of()).requirements()).hasSize(6).allMatch(Requirement::met);
		ADVISOR.ruleBook()
			.presets()
			.forEach((preset) -> assertThat(ADVISOR.consult(preset.answers(), Map.of()).requirements()).as(preset.id())
				// No design spares an application the retry.
				.allMatch((one) -> one.met() || one.question().equals("failover-errors")));
	}

	@Test
	void paymentsGetsTheSizeThatSurvivesEveryPair() {
		Recommendation advice = wizard(PAYMENTS, Map.of());
		assertThat(advice.plan().shape().size()).isEqualTo("full-4w");
		assertThat(advice.advice().given().map(Message::english)).isEmpty();
		assertThat(verdict(advice, "host-failures").reason().english()).contains("any two",
				"pg1, pg2, pg3, pg4, witness1");
	}

	@Test
	void aRunningClusterIsToldWhichPairsStopIt() {
		Recommendation advice = wizard(PAYMENTS, Map.of("size", "full-8"));
		Requirement verdict = verdict(advice, "host-failures");
		assertThat(verdict.reason().english()).endsWith("pairs: pg1 + pg2, pg1 + pg3, pg2 + pg3, lb1 + lb2.");
		assertThat(advice.explanation().remedy(verdict).orElseThrow().inYaml()).contains(said("remedy.full", 5, 4));
	}

	@Test
	void suggestionsAndRisksFollowTheHostsThatWereEntered() {
		Recommendation advice = wizard("rpo=zero", hosts("postgresql etcd", "postgresql etcd", "etcd"));
		assertThat(advice.plan().synchronous().strict()).isFalse();
		assertThat(advice.explanation().remedy(verdict(advice, "rpo")).orElseThrow().inYaml())
			.contains("give db3 the role postgresql", said("trade.writes-stop"));
		assertThat(advice.warnings()).extracting(Finding::rule).contains("one-replica-only");
		assertThat(ADVISOR.withExampleAddresses(advice).warnings().toString()).doesNotContain("db1");
	}

	@Test
	void aStandbyWithoutHostsIsNotDescribed() {
		assertThat(wizard("hosts=two", hosts("")).summary().title().english()).startsWith("One server");
		Recommendation advice = wizard("sites=distant", hosts("", "", ""));
		assertThat(advice.explanation().remedy(verdict(advice, "sites")).orElseThrow().inYaml())
			.contains(said("remedy.standby-hosts"));
		assertThat(verdict(ADVISOR.withExampleAddresses(advice), "sites").missed()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "read-scaling=now, max_standby_streaming_delay, 15min, read-age",
			"read-scaling=now, max_standby_streaming_delay, 15min, rto",
			"read-scaling=now, max_standby_streaming_delay, -1, rto", "rpo=zero, synchronous_commit, local, rpo",
			"rpo=minutes, fsync, off, rpo" })
	void anOwnSettingThatMissesATargetIsAcceptedAndNamed(String query, String name, String value, String question) {
		Recommendation advice = wizard(query + "&rto=60s&read-age=seconds",
				Map.of("postgresqlSettings", Map.of(name, value)));
		Requirement verdict = verdict(advice, question);
		assertThat(verdict.missed()).isTrue();
		assertThat(advice.explanation().remedy(verdict).orElseThrow().inYaml()).contains(name);
		assertThat(verdict(ADVISOR.withExampleAddresses(advice), question)).isEqualTo(verdict);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "failure-domains=shared", "team=dba-on-call&failure-domains=shared", "team=none" })
	void moreCopiesNeverRateWorse(String query) {
		assertThat(Stream.of("hosts=three", "hosts=two&backups=s3", "hosts=one", "hosts=one&backups=none")
			.map((layout) -> wizard(layout + "&" + query, Map.of()).assessment().availability())
			.map((year) -> year.downtime().exactMinutes())).isSorted();
	}

	@Test
	void aRunningClusterIsToldHowToOptIn() {
		Recommendation advice = Recommendations.generated(Map.of(), Map.of("size", "simple-3"));
		assertThat(advice.plan().synchronous().on()).isFalse();
		assertThat(advice.warnings().toString()).contains("replication: strict", "the role haproxy");
	}

	@ParameterizedTest
	@CsvSource({ "'', recommended, full-3", "'', simple, simple-3", "criticality=lab, Full, full-3",
			"routing=advanced, simple, full-3" })
	void aNewClusterCanChooseItsDesignWhereTheAnswersAllowIt(String query, String design, String size) {
		Map<String, Object> inventory = hosts("", "", "");
		inventory.put("design", design);
		assertThat(ADVISOR.consult(answers(query), inventory).plan().shape().size()).isEqualTo(size);
	}

	@Test
	void aBackupHostWinsOverTheSuggestedBucket() {
		assertThat(
				wizard("network=aws", Map.of("backupHostAddress", "192.0.2.42")).plan().shape().addOns().backupHost())
			.isTrue();
	}

	private static Recommendation wizard(String query, Map<String, ?> inventory) {
		return ADVISOR.consult(answers(query), inventory);
	}

	private static Requirement verdict(Recommendation advice, String question) {
		return advice.requirements()
			.stream()
			.filter((one) -> one.question().equals(question))
			.findFirst()
			.orElseThrow();
	}

	@Test
	void theFullDesignIsOfferedToAUserWhoChoseTheSimpleOne() {
		Recommendation advice = wizard("network=aws&rto=45s", Map.of("design", "simple"));
		assertThat(advice.explanation().remedy(verdict(advice, "rto")).orElseThrow().inYaml())
			.contains(said("remedy.full", 3));
	}

	@Test
	void anUnbuiltBundleCanTakeTodaysDesign() {
		Map<String, Object> saved = ADVISOR.consult(Map.of(), hosts("", "", "")).inventory();
		saved.put("design", "recommended");
		assertThat(
				Advised.of(ADVISOR, new ClusterRequest(Map.of(), saved, null)).recommendation().plan().shape().size())
			.isEqualTo("full-3");
	}

	@Test
	void anExistingEtcdServesBothDesigns() {
		ReportView view = new ReportWriter(ADVISOR).view(wizard("hosts=two&etcd=existing", Map.of()));
		assertThat(view.advised().english()).isEmpty();
		assertThat(view.decision().other()).isNotNull();
		assertThat(view.sides()).extracting(ReportView.Side::hosts).containsExactly(2, 2);
	}

	@ParameterizedTest
	@CsvSource({ "criticality=internal, NONE, NONE", "criticality=business, SOFTDOG, NONE",
			"criticality=revenue, SOFTDOG, NONE", "watchdog=none, NONE, NONE" })
	void onlyANewClusterGetsAWatchdogThatItDidNotHave(String query, Watchdog fresh, Watchdog running) {
		assertThat(wizard(query, Map.of()).plan().watchdog()).isEqualTo(fresh);
		assertThat(Recommendations.generated(answers(query), Map.of("size", "full-3")).plan().watchdog())
			.isEqualTo(running);
	}

	@Test
	void aLabOnlyMissesWhatItAskedFor() {
		assertThat(wizard("criticality=lab&hosts=one&team=none", Map.of()).requirements()).allMatch(Requirement::met);
		assertThat(verdict(wizard("criticality=lab&hosts=one&team=none&availability=99.9", Map.of()), "availability")
			.met()).isFalse();
	}

	@Test
	void aHigherLimitForTheSameClusterIsNoOffer() {
		Recommendation advice = wizard("hosts=three", Map.of("size", "full-5"));
		assertThat(advice.explanation().remedy(verdict(advice, "hosts")).orElseThrow().inYaml())
			.contains(said("remedy.raise-limit"));
	}

}
