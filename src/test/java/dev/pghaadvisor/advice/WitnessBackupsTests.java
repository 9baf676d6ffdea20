package dev.pghaadvisor.advice;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.request.AnswersYaml;
import dev.pghaadvisor.request.ClusterRequest;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.support.Worded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.advice.OwnLayoutTests.inventory;
import static dev.pghaadvisor.support.Sentences.existing;
import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A host that runs only etcd can keep the backups. */
class WitnessBackupsTests {

	private static final Advisor ADVISOR = Recommendations.ADVISOR;

	private static Map<String, String> answers(String pairs) {
		Map<String, String> answers = new HashMap<>(Map.of("criticality", "internal"));
		for (String pair : pairs.split(" ")) {
			answers.put(pair.split("=")[0], pair.split("=")[1]);
		}
		return answers;
	}

	private static String backupHost(ClusterPlan plan) {
		assertThat(plan.with(Role.PGBACKREST)).hasSize(1);
		return plan.with(Role.PGBACKREST).get(0).name().value();
	}

	@ParameterizedTest
	@CsvSource({ "de de eb, backups=host, h3", "eb de de, backups=witness, h1", "d d eb e e, backups=host, h3",
			"deh eb deh, monitoring=prometheus pooler=transaction, h2", "de de eb, platform=rhel-9, h3",
			"de de eb, platform=debian-12 sites=three, h3", "de de eb, hosts=two, h3", "de de e, hosts=two, h3",
			"- - -, hosts=two-and-witness, h3", "d d e e e, backups=witness, h5" })
	void oneMachineGetsBothSetsOfFilesAndKeepsThem(String layout, String answers, String keeper) {
		Recommendation first = ADVISOR.consult(answers(answers), inventory(layout));
		Bundle bundle = new ReportWriter(ADVISOR).bundle(first);
		ClusterRequest saved = AnswersYaml.read(AnswersYaml.NAME, bundle.file("answers.yaml").bytes()).request();

		assertThat(first.plan().allHosts()).hasSize(layout.split(" ").length);
		assertThat(backupHost(first.plan())).isEqualTo(keeper);
		assertThat(bundle.file("hosts/" + keeper + "/etc/pgbackrest/pgbackrest.conf").text()).contains("pg2-host=");
		assertThat(bundle.file("hosts/" + keeper + "/etc/systemd/system/etcd.service.d/pg-ha.conf").text())
			.contains("IOSchedulingPriority=0");
		assertThat(bundle.file("report.md").text().split("## Why this design", 2)[0]).doesNotContain("+ 1 for backups",
				"backup1", existing("and a backup host"), said("verdict.hosts.beside-backups"));
		assertThat(saved.answers()).containsEntry("backups", "witness");
		assertThat(Components.fingerprint(ADVISOR.consult(saved.answers(), saved.inventory().fields()).plan()))
			.isEqualTo(Components.fingerprint(first.plan()));
		assertThat(ADVISOR.withExampleAddresses(first).plan().allHosts()).hasSameSizeAs(first.plan().allHosts());
	}

	@ParameterizedTest
	@CsvSource({ "10.0.0.3, h3, 3", "10.0.0.9, backup1, 4" })
	void theBackupHostsAddressOverrulesTheSuggestion(String address, String keeper, int machines) {
		for (String layout : List.of("de de e", "- - -")) {
			ClusterPlan plan = ADVISOR
				.consult(answers("hosts=two-and-witness"), inventory(layout, "backupHostAddress", address))
				.plan();

			assertThat(backupHost(plan)).isEqualTo(keeper);
			assertThat(plan.allHosts()).hasSize(machines);
		}
	}

	@ParameterizedTest
	@CsvSource({ "deb de e, backups=witness, {backups.shared-host}",
			"d d ehb eh e, backups=host, {backups.shared-host}", "d d eb eb e, backups=host, {backups.twice}",
			"de de eb b, backups=host, {backups.twice}", "de de eb, sites=two, {backups.two-sites}",
			"de b de e, backups=host, {backups.last}" })
	void otherCombinationsAreRefused(String layout, String answers, @Worded String reason) {
		assertThatThrownBy(() -> ADVISOR.consult(answers(answers), inventory(layout))).hasMessageContaining(reason);
	}

	@Test
	void aDatabaseHostsAddressAndASecondSitesWitnessAreRefused() {
		assertThatThrownBy(() -> ADVISOR.consult(answers("backups=witness"),
				inventory("de de e", "backupHostAddress", "10.0.0.1")))
			.hasMessageContaining(said("backups.shared-host"));
		assertThatThrownBy(() -> ADVISOR.consult(answers("sites=two"),
				inventory("de de e b", "standbyHosts", "w 10.1.0.3 roles=etcd+pgbackrest")))
			.hasMessageContaining(said("backups.two-sites"));
	}

	@ParameterizedTest
	@CsvSource({ "hosts=three", "hosts=one", "hosts=two-and-witness sites=two" })
	void withoutAWitnessTheBackupsGetAHostAndTheUserIsTold(String answers) {
		Recommendation advice = ADVISOR.consult(answers(answers + " backups=witness"), Map.of());

		assertThat(backupHost(advice.plan())).isEqualTo("backup1");
		assertThat(advice.warnings()).extracting(Finding::rule)
			.contains("backups-need-a-host")
			.doesNotContain("backups-go-to-the-witness");
	}

	@ParameterizedTest
	@CsvSource({ "platform=debian-13", "criticality=revenue read-scaling=now", "sites=two-and-witness",
			"network=routed" })
	void theBackupHostOfTwoServersVotes(String more) {
		ClusterPlan plan = ADVISOR.consult(answers("hosts=two " + more), Map.of()).plan();
		assertThat(plan.allHosts()).hasSize(3);
		assertThat(backupHost(plan)).isEqualTo("witness1");
		assertThat(plan.shape().single()).isFalse();
	}

}
