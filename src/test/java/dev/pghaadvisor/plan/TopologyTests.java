package dev.pghaadvisor.plan;

import java.util.Arrays;

import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for {@link Topology}. */
class TopologyTests {

	@Test
	void onlySeparateOrLargerEtcdClustersSurviveTwoDatabaseHosts() {
		assertThat(Arrays.stream(Footprint.values()).filter((size) -> size.nodes().survivesTwo()))
			.containsExactlyInAnyOrder(Footprint.SIMPLE_6, Footprint.SIMPLE_4W, Footprint.FULL_8, Footprint.FULL_4W);
	}

	@Test
	void fiveDatabasesOnAnExistingEtcdNeedNoPreset() {
		Topology nodes = Topology.of(5, Role.POSTGRESQL);
		assertThat(nodes.etcdOnDatabaseHosts()).isFalse();
		assertThat(nodes.survivesTwo()).isTrue();
	}

	@Test
	void whatMattersIsWhichHostsVote() {
		Topology nodes = Topology.of(3, Role.POSTGRESQL, Role.ETCD).plus(2, Role.POSTGRESQL);
		assertThat(nodes.quorum()).isEqualTo(2);
		assertThat(nodes.survivesTwo()).isFalse();
	}

	@Test
	void twoDatabasesNeverSurviveTwoFailures() {
		assertThat(Topology.of(2, Role.POSTGRESQL).plus(3, Role.ETCD).survivesTwo()).isFalse();
		assertThatIllegalArgumentException().isThrownBy(() -> Topology.of(3, Role.ETCD));
	}

}
