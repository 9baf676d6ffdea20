package dev.pghaadvisor.request;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.HostRequest;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.rules.Design;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A change of design reads the roles, however the user has written them. */
class RunningClusterChangeTests {

	private static final Map<String, String> ONE_SITE = Map.of("criticality", "internal", "backups", "own");

	private static final Map<String, String> TWO_SITES = Map.of("criticality", "internal", "backups", "own", "sites",
			"distant", "second-site", "three");

	private static final InventoryRequest HOSTS = InventoryRequest
		.of(Map.of("design", "simple", "vip", "10.8.0.100/24", "hosts",
				Stream.of(1, 2, 3).map((host) -> Map.of("name", "db" + host, "address", "10.8.0." + host)).toList()));

	@ParameterizedTest
	@ValueSource(strings = { "postgresql+etcd+haproxy", "haproxy, etcd, postgresql", "HAProxy postgres etcd" })
	void simpleTakesBackAPendingMoveToHaproxy(String roles) {
		ClusterPlan running = plan(new ClusterRequest(ONE_SITE, HOSTS.fields(), null));
		ClusterPlan pending = changed(running, recordOf(running).with(Map.of("design", "full")));
		assertThat(pending.shape().design()).isEqualTo(Design.FULL);
		List<Map<String, String>> hosts = Stream.of(1, 2, 3)
			.map((host) -> Map.of("name", "db" + host, "address", "10.8.0." + host, "roles", roles))
			.toList();
		assertThat(changed(running, recordOf(pending).with(Map.of("design", "simple", "hosts", hosts))).shape())
			.isEqualTo(running.shape());
	}

	@ParameterizedTest
	@ValueSource(strings = { "postgresql+etcd", "etcd+postgresql", "etcd+patroni" })
	void bothSitesMoveToHaproxy(String roles) {
		Map<String, Object> standby = Map.of("standbyVip", "10.9.0.100/24", "standbyHosts",
				Stream.of(1, 2, 3).map((host) -> "far" + host + " 10.9.0." + host + " roles=" + roles).toList());
		ClusterPlan running = plan(new ClusterRequest(TWO_SITES, HOSTS.with(standby).fields(), null));
		ClusterPlan full = changed(running, recordOf(running).with(standby).with(Map.of("design", "full")));
		assertThat(OtherSite.of(full).orElseThrow().plan().hosts()).hasSize(3)
			.allMatch((host) -> host.has(Role.HAPROXY));
	}

	@Test
	void aMalformedHostKeepsItsError() {
		ClusterPlan running = plan(new ClusterRequest(ONE_SITE, HOSTS.fields(), null));
		List<HostRequest> hosts = new ArrayList<>(recordOf(running).hosts());
		hosts.set(0, HostRequest.of("db1"));
		InventoryRequest asked = recordOf(running).withHosts(hosts).with(Map.of("design", "full"));
		assertThatExceptionOfType(InvalidInventoryException.class).isThrownBy(() -> changed(running, asked))
			.satisfies((ex) -> {
				assertThat(ex.errors()).extracting(InputError::field).contains("hosts[0]");
				assertThat(ex.errors()).extracting(InputError::message).noneMatch((text) -> text.contains("192.0.2."));
			});
	}

	private static InventoryRequest recordOf(ClusterPlan plan) {
		return InventoryRequest.of(plan.record());
	}

	private static ClusterPlan changed(ClusterPlan running, InventoryRequest inventory) {
		return plan(RunningClusterChange.of(new ClusterRequest(Map.of(), inventory.fields(), null),
				Recommendations.ADVISOR, running));
	}

	private static ClusterPlan plan(ClusterRequest request) {
		return Objects.requireNonNull(Advised.of(Recommendations.ADVISOR, request).recommendation().plan());
	}

}
