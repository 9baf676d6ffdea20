package dev.pghaadvisor.bundle;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.view.Decision;
import dev.pghaadvisor.support.Sweep;
import dev.pghaadvisor.support.Worded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.advice.Recommendations.ADVISOR;
import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** An existing server becomes one of the database hosts. */
class KeptServerTests {

	private static Recommendation consult(String answers, String kept) {
		return ADVISOR.consult(Recommendations.answers("existing-data=same&" + answers), Map.of("keptHost", kept));
	}

	private static String firstScreen(Recommendation recommendation) {
		return String.valueOf(new ReportWriter(ADVISOR).view(recommendation).opening().existing());
	}

	static List<String> answers() {
		return Sweep.of(3, List.of("", "hosts=two", "hosts=two&rpo=zero", "criticality=internal&pooler=transaction",
				"criticality=internal&hosts=two-and-witness&backups=s3", "host-failures=two", "sites=two-and-witness",
				"sites=three", "reporting=replica", "network=aws", "hosts=two&network=other-cloud", "network=routed",
				"platform=debian-12&encryption=plain", "hosts=two&workload=large"));
	}

	@ParameterizedTest
	@MethodSource("answers")
	void anyDatabaseHostOnlyVotesAtFirstAndTheResultEqualsANewCluster(String answers) {
		ClusterPlan fresh = consult(answers, "").plan();
		Map<String, String> expected = Components.hostTexts(fresh);
		assertThat(fresh.with(Role.POSTGRESQL)).filteredOn((host) -> host.has(Role.ETCD))
			.isNotEmpty()
			.allSatisfy((host) -> {
				ClusterPlan plan = consult(answers, host.name().value()).plan();
				ClusterPlan interim = KeptServer.of(plan).orElseThrow().interim();
				assertThat(Components.hostTexts(plan)).isEqualTo(expected);
				assertThat(interim.allHosts()).containsExactlyElementsOf(plan.allHosts()
					.stream()
					.map((one) -> one.equals(host) ? new Host(one.name(), one.address(), Set.of(Role.ETCD)) : one)
					.toList());
				assertThat(interim.write().port()).isEqualTo(plan.write().port());
				assertThat(interim.synchronous().nodeCount()).isLessThan(interim.shape().candidates());
				Bundle bundle = Components.bundle(plan, Map.of());
				assertThat(bundle.file("interim/topology.json").text())
					.contains("\"kept_host\" : \"" + host.name() + "\"");
				assertThat(bundle.file("interim/hosts/" + host.name() + "/etc/pg-ha/firewall.nft").text())
					.doesNotContain("5432");
			});
	}

	@Test
	void theGuideHasAWayBackForEachStep() {
		String guide = Components.bundle(consult("hosts=two", "pg2").plan(), Map.of()).file("IMPORT.md").text();
		assertThat(Stream.of(guide.split("### Step ")).skip(1)).hasSize(6)
			.allMatch((step) -> step.contains("**Way back:**"));
		assertThat(guide).contains("pg1 has the only current copy", "The old address only seems to work",
				"host=192.0.2.12 ");
	}

	@Test
	void theFirstScreenCountsTheNewMachines() {
		assertThat(firstScreen(consult("", ""))).contains(said("existing.can-stay", 3), "Debian 13")
			.doesNotContain(said("existing.one-copy"));
		assertThat(firstScreen(consult("hosts=two", "pg2"))).contains(said("existing.kept", 2, "pg2"),
				said("existing.one-copy"));
		assertThat(firstScreen(consult("existing-data=none", ""))).isEqualTo("null");
	}

	@ParameterizedTest
	@CsvSource({ "platform=rhel-9, {existing.because.files}", "existing-data=managed, {existing.because.managed}",
			"existing-data=other, {existing.because.other}", "hosts=one, automatic failover",
			"layers=separate, {existing.because.etcd}" })
	void elsewhereAllHostsAreNewAndAMarkIsRefused(String answers, @Worded String reason) {
		assertThat(firstScreen(consult(answers, ""))).startsWith(said("existing.all-new")).contains(reason);
		assertThatExceptionOfType(InvalidInventoryException.class).isThrownBy(() -> consult(answers, "pg1"))
			.satisfies((refusal) -> assertThat(refusal.errors().get(0).message()).contains(reason));
	}

	@Test
	void withASecondSiteTheReportSaysHowToKeepTheServer() {
		assertThat(firstScreen(consult("sites=distant", ""))).isEqualTo(said("existing.add-site-later"));
		assertThatExceptionOfType(InvalidInventoryException.class).isThrownBy(() -> consult("sites=distant", "pg1"))
			.satisfies((refusal) -> assertThat(refusal.errors().get(0).message()).contains("second site"));
	}

	@ParameterizedTest
	@CsvSource({ "backups=own, '', 3, {order.for-our-size:500}", "backups=own, pg1, 2, {order.kept}",
			"hosts=two, pg2, 1, {order.kept}" })
	void onlyNewMachinesAreOrdered(String answers, String kept, int databases, @Worded String note) {
		Decision decision = new ReportWriter(ADVISOR).view(consult(answers, kept)).decision();
		assertThat(decision.order().get(0).toString()).startsWith(databases + " × Database host");
		assertThat(decision.sizing().toString()).contains(note);
	}

	@Test
	void theGuideNeverMountsADiskOverTheRunningDatabase() {
		ReportWriter writer = new ReportWriter(ADVISOR);
		assertThat(writer.bundle(consult("", "pg2")).file("INSTALL.md").text()).contains("On pg2, mount nothing over");
		assertThat(writer.bundle(consult("", "")).file("INSTALL.md").text()).doesNotContain("mount nothing");
	}

	@Test
	void theScriptZipKeepsNoServer() {
		assertThat(firstScreen(ADVISOR.withFiles(consult("", ""), BundleKind.CONFIGS)))
			.startsWith(said("existing.all-new"));
		assertThat(ScriptZip.of(consult("", "pg1")).refusal().english()).contains(said("small-zip.kept-host"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "witness1", "pg9" })
	void anotherNameGetsTheHostsToChooseFrom(String name) {
		assertThatExceptionOfType(InvalidInventoryException.class).isThrownBy(() -> consult("hosts=two", name))
			.satisfies((refusal) -> assertThat(refusal.errors().get(0).valid()).containsExactly("one of pg1, pg2"));
	}

}
