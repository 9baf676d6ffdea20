package dev.pghaadvisor.component.addons;

import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Restore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the files for backups and monitoring. The lab's add-ons suite deploys these
 * files.
 */
class AddOnTests {

	@Test
	void aClusterWithoutAddOnsOnlyGetsArchiveMode() {
		ClusterPlan plan = Persona.MONITORING.plan();

		assertThat(plan.postgres().value("archive_mode")).isEqualTo("on");
		assertThat(plan.postgres().value("archive_command")).isEqualTo("/bin/true");
		assertThat(file(plan, "topology.json")).doesNotContain("pgbouncer", "pgbackrest", "prometheus");
		assertThat(file(plan, "SHA256SUMS")).doesNotContain("restore.yml", "alerts.yml");
	}

	@Test
	void exportersAreOpenOnlyToTheMonitoringSubnet() {
		ClusterPlan plan = Persona.MARKETPLACE.plan(Map.of("monitoringCidrs", List.of("198.51.100.0/28")));

		assertThat(plan.allHosts()).hasSize(9)
			.allSatisfy((host) -> assertThat(plan.inbound(host))
				.filteredOn((rule) -> Set.of(9100, 9187, 2381).contains(rule.port()))
				.isNotEmpty()
				.allMatch((rule) -> rule.sources().equals(List.of("198.51.100.0/28"))));
	}

	/** nftables rejects a set whose intervals overlap. */
	@Test
	void aMonitoringSubnetInsideTheProbeSubnetIsListedOnce() {
		ClusterPlan plan = Persona.WIKI.plan(Map.of("network", "aws"), Map.of("design", "simple"));

		assertThat(file(plan, "hosts/pg1/etc/pg-ha/firewall.nft")).contains("{ 192.0.2.0/24 } tcp dport 8008");
	}

	@Test
	void alertsAndPanelsCoverOnlyTheChosenComponents() {
		ClusterPlan plan = Persona.MONITORING.plan(Map.of("monitoring", "prometheus"), Map.of());

		assertThat(file(plan, "alerts.yml") + file(plan, "dashboard.json")).contains("NoLeader")
			.doesNotContain("pooler", "backup", "haproxy");
	}

	@ParameterizedTest
	@CsvSource({ "small, 1000, 8 min", "medium, 1000, 68 min", "medium, 100, 11.1 h" })
	void restoreTimeDependsOnSizeAndBandwidth(String size, int link, String time) {
		assertThat(Restore.of(Persona.WIKI.plan(Map.of("workload", size), Map.of("backupLinkMbit", link)))
			.time()
			.english()).isEqualTo(time);
	}

	private static String file(ClusterPlan plan, String path) {
		return Components.bundle(plan, Map.of()).file(path).text();
	}

}
