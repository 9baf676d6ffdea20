package dev.pghaadvisor.advice;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.pghaadvisor.support.Sentences.existing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** One server, and the first of two, are clusters with one member. */
class OneServerTests {

	private static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.bundled());

	private static final Map<String, String> ONE = Recommendations.bare("hosts=one");

	@ParameterizedTest
	@ValueSource(strings = { "one", "two" })
	void noRequirementAddsHostsOrMakesCommitsWait(String hosts) {
		Recommendation result = ADVISOR.consult(Recommendations
			.bare(Map.of("hosts", hosts, "criticality", "mission-critical", "rpo", "zero", "without-standby", "stop",
					"routing", "advanced", "read-scaling", "now", "network", "aws", "sites", "three", "rto", "60s")),
				Map.of());
		assertThat(result.plan().shape().id()).isEqualTo("debian-13-simple-1");
		assertThat(result.plan().synchronous().on()).isFalse();
		assertThat(result.plan().hasStandbyServer()).isEqualTo(hosts.equals("two"));
		assertThat(result.warnings()).extracting(Finding::rule)
			.contains("rto-not-met", "rpo-not-met", "one-member-has-no-proxy");
		assertThat(result.warnings().stream().anyMatch((one) -> one.rule().equals("one-member-has-no-read-replica")))
			.isEqualTo(hosts.equals("one"));
		assertThat(Forecasts.leaderFailure(Recommendations.forecasts(result)).unbounded()).isTrue();
	}

	@Test
	void theFirewallClosesThePortsThatNoOtherHostUses() {
		assertThat(file(ONE, "hosts/pg1/etc/pg-ha/firewall.nft"))
			.contains("tcp dport { 5432, 2379, 2380, 8008 } counter reject")
			.doesNotContainPattern("dport (2379|2380|8008) accept");
	}

	@ParameterizedTest
	@ValueSource(strings = { "site.yml", "plays/apply-patroni.yml", "update.yml", "drill.yml", "reshape.yml",
			"replace.yml" })
	void noPlaybookWaitsForAnotherMember(String playbook) {
		assertThat(file(ONE, playbook)).doesNotContain(existing("pg-ha-cluster candidate"),
				existing("hactl switchover"));
	}

	@Test
	void aRunningServerStaysOneServerWhenTheAnswersChange() {
		Recommendation result = ADVISOR.consult(Map.of("hosts", "three", "rpo", "zero"),
				ADVISOR.consult(ONE, Map.of()).inventory());
		assertThat(result.plan().shape().single()).isTrue();
		assertThat(result.plan().synchronous().on()).isFalse();
		assertThat(result.keepsRunning()).isTrue();
	}

	@Test
	void aRunningClusterKeepsItsReplicationAndGetsNoStandbyServer() {
		Recommendation result = ADVISOR.consult(Recommendations.bare("hosts=two&rpo=zero"), Map.of("size", "simple-3"));
		assertThat(result.plan().shape().id()).isEqualTo("debian-13-simple-3");
		assertThat(result.plan().synchronous().on()).isTrue();
		assertThat(result.plan().hasStandbyServer()).isFalse();
		assertThat(result.warnings()).extracting(Finding::rule).doesNotContain("two-servers-promote-manually");
	}

	@Test
	void theEnteredHostsDecideBetweenOneServerAndACluster() {
		assertThat(ADVISOR.consult(ONE, Map.of("hosts", hosts(3))).plan().shape().id()).isEqualTo("debian-13-simple-3");
		assertThat(ADVISOR.consult(Recommendations.BARE, Map.of("hosts", hosts(1))).plan().shape().id())
			.isEqualTo("debian-13-simple-1");
	}

	@Test
	void refusesToGrowARunningServer() {
		assertThatExceptionOfType(InvalidInventoryException.class)
			.isThrownBy(() -> ADVISOR.consult(ONE, Map.of("size", "simple-1", "hosts", hosts(3))))
			.withMessageContaining("import.yml");
	}

	@Test
	void refusesAnEntryPointThatDoesNotSuitTheSize() {
		assertThatExceptionOfType(InvalidInventoryException.class)
			.isThrownBy(() -> ADVISOR.consult(ONE, Map.of("size", "simple-1", "entry", "keepalived")));
		assertThatExceptionOfType(InvalidInventoryException.class)
			.isThrownBy(() -> ADVISOR.consult(ONE, Map.of("size", "simple-3", "entry", "direct")));
	}

	private static List<Map<String, Object>> hosts(int count) {
		return IntStream.rangeClosed(1, count)
			.mapToObj((number) -> Map.<String, Object>of("name", "db" + number, "address", "192.0.2." + number, "roles",
					List.of("postgresql", "etcd")))
			.toList();
	}

	private static String file(Map<String, String> answers, String path) {
		return new String(
				Components.bundle(ADVISOR.consult(answers, Map.of()).plan(), Map.of()).files().get(path).bytes(),
				StandardCharsets.UTF_8);
	}

}
