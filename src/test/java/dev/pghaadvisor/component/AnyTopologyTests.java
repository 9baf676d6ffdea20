package dev.pghaadvisor.component;

import java.util.Map;

import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Part;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests plans that no preset describes. */
class AnyTopologyTests {

	private static final Advice ADVICE = RuleBook.bundled()
		.advise(Answers.recorded(RuleBook.bundled().questionnaire(), Map.of()));

	@Test
	void fiveDatabasesWithAnExistingEtcdNeedNoPreset() {
		ClusterPlan plan = plan(Topology.of(5, Role.POSTGRESQL));
		assertThat(plan.shape().preset()).isEmpty();
		assertThat(plan.shape().size()).isEqualTo("simple-5db");
		assertThat(plan.upwards()).extracting(Part::id).contains("patroni").doesNotContain("etcd");
		assertThat(plan.postgres().number("max_wal_senders")).isEqualTo(10);
		assertThat(bothLost(plan).unbounded()).isFalse();
	}

	@Test
	void theEtcdMembersDecideWhetherFiveDatabasesSurviveTwoFailures() {
		assertThat(bothLost(plan(Topology.of(3, Role.POSTGRESQL, Role.ETCD).plus(2, Role.POSTGRESQL))).unbounded())
			.isTrue();
		ClusterPlan five = plan(Topology.of(5, Role.POSTGRESQL, Role.ETCD));
		assertThat(bothLost(five).unbounded()).isFalse();
		assertThat(Components.forHosts(five)).extracting(BundleFile::path)
			.contains("hosts/pg5/etc/patroni/config.yml", "hosts/pg5/etc/default/etcd");
	}

	private static Forecast bothLost(ClusterPlan plan) {
		return Forecasts.of(plan)
			.stream()
			.filter((one) -> one.scenario() == Scenario.BOTH_LOST)
			.findFirst()
			.orElseThrow();
	}

	private static ClusterPlan plan(Topology nodes) {
		Shape shape = new Shape(nodes, ClientAccess.KEEPALIVED, Platform.DEBIAN_13, Placement.TOGETHER, AddOns.NONE);
		return ClusterPlan.of(ADVICE, shape, Inventory.example(shape), Components.all());
	}

}
