package dev.pghaadvisor.bundle;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.component.cluster.patroni.StrictMode;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.survival.DataLoss;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Restore;
import dev.pghaadvisor.review.Review;
import dev.pghaadvisor.review.Reviews;
import dev.pghaadvisor.support.Worded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the files for quorum commit and strict mode, and what the review says about
 * them.
 */
class ReplicationModeTests {

	private static final String HOST = "hosts/pg2";

	private static final String CONFIG = HOST + "/etc/patroni/config.yml";

	@ParameterizedTest
	@CsvSource({ "debian-13, quorum, /quorum?", "debian-12, true, /sync?" })
	void thePoolerLooksForTheStandbysOfPatronisMode(String platform, String mode, String path) {
		Bundle bundle = bundle(platform, "continue");
		assertThat(bundle.file(CONFIG).text()).contains("synchronous_mode: " + mode).doesNotContain("callbacks:");
		assertThat(bundle.file(HOST + "/etc/pg-ha/host.toml").text()).contains(path);
		assertThat(bundle.files()).doesNotContainKey(HOST + StrictMode.SETTING);
	}

	@ParameterizedTest
	@CsvSource({ "debian-13, config.yml", "debian-12, config.yml", "rhel-9, patroni.yml" })
	void everyStrictClusterNamesStandbysBeforeAPromotion(String platform, String config) {
		Bundle bundle = bundle(platform, "stop");
		assertThat(bundle.file(HOST + "/etc/patroni/" + config).text()).contains("on_start: " + StrictMode.CALLBACK);
		assertThat(bundle.file(HOST + StrictMode.CALLBACK).text()).contains(StrictMode.SETTING);
		assertThat(bundle.file(HOST + StrictMode.SETTING).text()).contains("\nsynchronous_standby_names = '*'");
	}

	@Test
	void theReviewOfTheDefaultFilesHasTheBoundOfTheirReport() {
		String files = Stream.of(CONFIG, HOST + "/etc/haproxy/haproxy.cfg", HOST + "/etc/keepalived/keepalived.conf")
			.map((path) -> Sample.DEFAULT.bundle().file(path).text())
			.collect(Collectors.joining("\n"));
		assertThat(Reviews.of(files).outlook().leaderFailure().english())
			.endsWith("up to " + Assessment.of(Sample.DEFAULT.plan()).outage().seconds() + " s");
	}

	@Test
	void theReviewOnlySaysNoneForStrictModeWithTheCallback() {
		String config = bundle("debian-13", "stop").file(CONFIG).text();
		Review review = Reviews.of(config);
		assertThat(review.answers()).containsEntry("replication", "quorum");
		assertThat(review.outlook().dataLoss().english()).isEqualTo("none");

		assertThat(review.outlook().quorumLoss().english()).contains("every other member");
		assertThat(loss(config.replace(StrictMode.CALLBACK, "/bin/true"))).startsWith("usually none");
		assertThat(loss(config.replace("strict: true", "strict: false"))).startsWith("usually none");
	}

	@ParameterizedTest
	@CsvSource({ "strict, off", "strict, local", "strict, false", "quorum, OFF" })
	void ownSettingsThatSkipTheReplicaEndTheLimitsThatRelyOnIt(String replication, String value) {
		ClusterPlan plan = Reviews.ADVISOR
			.consult(Map.of("replication", replication),
					Map.of("postgresqlSettings", Map.of("synchronous_commit", value)))
			.plan();
		assertThat(Components.bundle(plan, Map.of()).file(CONFIG).text())
			.contains("maximum_lag_on_failover: 10485760\n", "primary_start_timeout: 60\n");
		assertThat(DataLoss.of(plan).wholeSeconds()).isEqualTo(31);
	}

	@ParameterizedTest
	@CsvSource({ "debian-13, TROUBLESHOOTING.md", "debian-12, TROUBLESHOOTING.md", "rhel-9, OPERATIONS.md" })
	void theRemedyForHangingCommitsResetsBothLimits(String platform, String guide) {
		assertThat(bundle(platform, "stop").file(guide).text().lines())
			.filteredOn((line) -> line.contains("synchronous_mode=false"))
			.singleElement()
			.asString()
			.contains("maximum_lag_on_failover=10485760", "primary_start_timeout=60");
	}

	@Test
	void strictModeWithOneReplicaRestartsInPlace() {
		assertThat(Reviews.ADVISOR.consult(Map.of("replication", "strict", "hosts", "two-and-witness"), Map.of())
			.plan()
			.patroni()
			.primaryStartTimeout()).isEqualTo(60);
	}

	@ParameterizedTest
	@CsvSource({ "strict, {verdict.rto.current-replicas}, 2.2 h", "by-need, {verdict.rto.within-lag::10}, 68 min" })
	void forecastsAllowForWhatTheModeWaitsFor(String replication, @Worded String condition, String restore) {
		Recommendation advice = Reviews.ADVISOR.consult(Map.of("replication", replication), Map.of());
		assertThat(advice.requirements()).filteredOn((one) -> one.question().equals("rto"))
			.singleElement()
			.satisfies((one) -> assertThat(one.reason().english()).contains(condition));
		assertThat(Restore.of(advice.plan()).time().english()).isEqualTo(restore);
	}

	@ParameterizedTest
	@CsvSource({ "witness, 2", "s3, 0" })
	void losingAWitnessStopsOnlyTheBackupsThatItKeeps(String backups, int designs) {
		assertThat(Recommendations
			.forecasts(Reviews.ADVISOR.consult(Map.of("hosts", "two-and-witness", "backups", backups), Map.of())))
			.filteredOn((one) -> one.how().english().contains(said("outage.witness-keeps-backups", 42)))
			.hasSize(designs);
	}

	private static String loss(String config) {
		return Reviews.of(config).outlook().dataLoss().english();
	}

	private static Bundle bundle(String platform, String withoutStandby) {
		Map<String, String> answers = Map.of("criticality", "internal", "rpo", "zero", "replication", "quorum",
				"pooler", "transaction", "platform", platform, "without-standby", withoutStandby);
		return Components.bundle(Reviews.ADVISOR.consult(answers, Map.of()).plan(), Map.of());
	}

}
