package dev.pghaadvisor.component.entry;

import java.util.HashMap;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.bundle.Sample;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for {@link Reads}. */
class ReadsTests {

	private static final RuleBook BOOK = RuleBook.bundled();

	@ParameterizedTest
	@CsvSource({ "seconds, low, 10MB", "seconds, heavy, 500MB", "minute, low, 60MB", "minute, moderate, 600MB",
			"minutes, moderate, 3000MB", "minutes, heavy, 15000MB" })
	void theLagLimitIsConvertedToBytesAtPeakWriteLoad(String age, String load, String limit) {
		ClusterPlan plan = plan(Map.of("read-age", age, "write-load", load));
		assertThat(Reads.of(plan).limit()).isEqualTo(limit);
		assertThat(config(plan)).contains("uri /replica?lag=" + limit + "\n");
	}

	@ParameterizedTest
	@CsvSource({ "seconds, minutes, 5s", "seconds, 30s, 5s", "minute, minutes, 30s", "minute, 60s, 30s",
			"minute, 30s, 5s", "minutes, minutes, 120s", "minutes, 60s, 30s", "minutes, 30s, 5s" })
	void replayDelayRespectsReadAndFailoverLimits(String age, String rto, String delay) {
		ClusterPlan plan = plan(Map.of("read-age", age, "rto", rto));
		assertThat(plan.postgres().value("max_standby_streaming_delay")).isEqualTo(delay);
		assertThat(plan.postgres().value("max_standby_archive_delay")).isEqualTo("5s");
	}

	@Test
	void leaderRetainsDeadRowsOnlyForReportingQueries() {
		assertThat(plan(Map.of("read-age", "minutes")).postgres().value("hot_standby_feedback")).isEqualTo("on");
		assertThat(plan(Map.of()).postgres().value("hot_standby_feedback")).isEqualTo("off");
		assertThat(plan(Map.of("read-age", "minutes", "read-scaling", "none", "criticality", "revenue")).postgres()
			.value("hot_standby_feedback")).isEqualTo("off");
	}

	@Test
	void aLaggingReplicaKeepsItsSessionsAndAFailedOneDoesNot() {
		assertThat(config(plan(Map.of()))).contains("""
				    http-check connect default
				    http-check send meth OPTIONS uri /replica
				    http-check expect status 200
				""").contains("    http-check expect status 200 error-status L7OKC\n").contains("shutdown-sessions");
	}

	@Test
	void readsGoToTheLeaderOnlyOnRequest() {
		assertThat(config(plan(Map.of("read-fallback", "leader"))))
			.contains("    use_backend postgresql_write if { nbsrv(postgresql_read) eq 0 }\n");
		assertThat(config(plan(Map.of()))).doesNotContain("use_backend postgresql_write");
	}

	@Test
	void onlyAClusterThatReadsFromReplicasChecksWhichOfThemStream() {
		assertThat(config(plan(Map.of("read-fallback", "leader")))).containsSubsequence(
				"use_backend postgresql_streaming if { nbsrv(postgresql_streaming) gt 0 }",
				"use_backend postgresql_write", "backend postgresql_streaming",
				"http-check expect error-status L7OKC string '\"replication_state\": \"streaming\"'");
		assertThat(config(Sample.DEFAULT.plan())).doesNotContain("postgresql_streaming");
		// The sandbox's MemoryDenyWriteExecute keeps HAProxy from compiling a pattern.
		assertThat(config(plan(Map.of()))).doesNotContain("rstring", "rstatus");
	}

	@ParameterizedTest
	@CsvSource({ "network=aws, /read-only?lag=, /replica?lag=", "network=gcp, /read-only?lag=, /replica?lag=",
			"network=other-cloud, /read-only?lag=, /replica?lag=",
			"load-balancer=existing, /read-only?lag=, /replica?lag=",
			"network=routed&drivers=multi-host, =prefer-standby, =standby" })
	void withoutHaproxyReadsAlsoFallBackOnlyOnRequest(String entry, String fallsBack, String stops) {
		assertThat(guide(entry + "&read-fallback=leader")).contains(fallsBack).doesNotContain(stops);
		assertThat(guide(entry + "&read-fallback=nowhere")).contains(stops).doesNotContain(fallsBack);
	}

	@ParameterizedTest
	@CsvSource({ "network=other-cloud, hcloud load-balancer", "network=aws, aws elbv2" })
	void aProvidersCommandsAreCodeBlocks(String entry, String command) {
		assertThat(guide(entry).lines().filter((line) -> line.contains(command))).isNotEmpty()
			.allMatch((line) -> line.startsWith("    " + command));
	}

	private static String guide(String answers) {
		ClusterPlan plan = Recommendations.ADVISOR
			.evaluate(Recommendations.answers("criticality=internal&hosts=two&read-scaling=planned&" + answers),
					Map.of())
			.plan();
		return Components.bundle(plan, Map.of()).file("INSTALL.md").text();
	}

	/**
	 * Backups can also read from replicas. In addition, a setting omitted from the files
	 * would keep its old value.
	 */
	@ParameterizedTest
	@CsvSource({ "30s, 5s", "60s, 30s", "minutes, 30s" })
	void aClusterWithoutReadersStillSetsStandbyDelays(String rto, String delay) {
		Advice advice = BOOK.advise(
				Answers.of(BOOK.questionnaire(), Map.of("criticality", "internal", "read-age", "minutes", "rto", rto)));
		assertThat(advice.design()).isEqualTo(Design.SIMPLE);
		ClusterPlan plan = Components.plan(advice, Inventory.example(Shape.of(advice)));
		assertThat(plan.postgres().value("max_standby_streaming_delay")).isEqualTo(delay);
		assertThat(plan.postgres().value("max_standby_archive_delay")).isEqualTo("5s");
		assertThat(plan.postgres().value("hot_standby_feedback")).isEqualTo("off");
	}

	@Test
	void invalidNumbersAreRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> new Reads(0, 10, Message.plain(""), false));
		assertThatIllegalArgumentException().isThrownBy(() -> new Reads(60, 0, Message.plain(""), false));
	}

	private static ClusterPlan plan(Map<String, String> answers) {
		Map<String, String> all = new HashMap<>(Map.of("read-scaling", "now", "hosts", "three"));
		all.putAll(answers);
		Advice advice = BOOK.advise(Answers.of(BOOK.questionnaire(), all));
		return Components.plan(advice, Inventory.example(Shape.of(advice)));
	}

	private static String config(ClusterPlan plan) {
		return Components.bundle(plan, Map.of()).file("hosts/pg1/etc/haproxy/haproxy.cfg").text();
	}

}
