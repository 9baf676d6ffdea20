package dev.pghaadvisor.advice;

import java.util.HashMap;
import java.util.Map;

import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.survival.DataLoss;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A cluster whose commits wait keeps no value that was chosen for asynchronous ones. */
class QuorumCommitTests {

	private static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.of(Map.of()));

	@ParameterizedTest
	@CsvSource({ "criticality=business, true, 1024", "write-load=low, true, 1024", "rto=minutes, true, 1024",
			"replication=strict&rpo=minutes&workload=large, true, 1024", "rpo=zero&rto=hour, true, 1024",
			"replication=strict&rpo=zero&without-standby=continue, true, 1024", "replication=quorum, false, 1",
			"replication=quorum&write-load=heavy&rpo=minutes, false, 1",
			"replication=quorum&without-standby=stop, false, 1",
			"without-standby=continue&rpo=minutes&replication=quorum, false, 1" })
	void neitherLagNorACrashHoldsUpAFailover(String query, boolean strict, long gibibytes) {
		ClusterPlan plan = plan(query, Map.of());
		assertThat(plan.synchronous().quorum()).isTrue();
		assertThat(plan.synchronous().strict()).isEqualTo(strict);
		assertThat(plan.maximumLagOnFailover()).isEqualTo(gibibytes << 30);
		assertThat(plan.patroni().primaryStartTimeout()).isZero();
		assertThat(plan.postgres().value("wal_retrieve_retry_interval")).isEqualTo("500ms");
		assertThat(DataLoss.of(plan).possible()).isEqualTo(!strict);
		assertThat(Forecasts.leaderFailure(Forecasts.of(plan)).how().english().contains("maximum_lag_on_failover"))
			.isEqualTo(!strict);
	}

	@Test
	void aRunningClusterKeepsItsModeAndLearnsItsNewBound() {
		ClusterPlan plan = Recommendations.generated(Map.of("replication", "quorum"), Map.of("size", "full-3")).plan();
		assertThat(plan.synchronous().quorum()).isTrue();
		assertThat(plan.synchronous().strict()).isFalse();
		// 1024 MB and 30 s of WAL, at 10 MB/s.
		assertThat(DataLoss.of(plan).wholeSeconds()).isEqualTo(133);
	}

	private static ClusterPlan plan(String query, Map<String, ?> inventory) {
		Map<String, String> answers = new HashMap<>();
		for (String pair : query.split("&")) {
			answers.put(pair.split("=")[0], pair.split("=")[1]);
		}
		return ADVISOR.consult(answers, inventory).plan();
	}

}
