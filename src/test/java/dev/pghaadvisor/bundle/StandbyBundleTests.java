package dev.pghaadvisor.bundle;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.rules.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A bundle with two clusters, and the inventory fields that describe the second. */
class StandbyBundleTests {

	private static final Map<String, String> TWO_SITES = Map.of("sites", "two", "rpo", "seconds");

	private static final String LINES = "db4 10.2.0.11\ndb5 10.2.0.12\ndb6 10.2.0.13";

	private static ClusterPlan plan(String standbyHosts, String standbyVip) {
		return Persona.MONITORING.plan(TWO_SITES,
				Map.of("design", "simple", "vip", "10.1.0.100/24", "standbyHosts", standbyHosts, "standbyVip",
						standbyVip, "hosts",
						IntStream.of(1, 2, 3)
							.mapToObj((number) -> Map.of("name", "db" + number, "address", "10.1.0.1" + number))
							.toList()));
	}

	@Test
	void eachSiteLetsTheOtherInAndHasItsOwnEtcd() {
		Bundle bundle = Components.bundle(plan(LINES, "10.2.0.100"), Map.of());
		assertThat(bundle.file("hosts/db1/etc/patroni/config.yml").text())
			.contains("replicator 10.2.0.13/32", "pre_promote")
			.doesNotContain("standby_cluster", "10.2.0.11:2379");
		assertThat(bundle.file("second/hosts/db4/etc/patroni/config.yml").text()).contains("rewind_user 10.1.0.11/32",
				"host: 10.1.0.11,10.1.0.12,10.1.0.13", "10.2.0.11:2379");
		assertThat(bundle.file("second/hosts/db4/etc/keepalived/keepalived.conf").text()).contains("10.2.0.100/24");
		assertThat(bundle.file("second/hosts/db4/etc/pg-ha/firewall.nft").text())
			.contains("{ 10.1.0.11, 10.1.0.12, 10.1.0.13 } tcp dport 5432");
		assertThat(bundle.files()).containsKeys("promote.yml", "STANDBY.md").doesNotContainKey("second/promote.yml");
	}

	@Test
	void everyPlaybookParses() {
		Components.bundle(StandbyBundleTests.withAddOns(), Map.of()).files().forEach((path, file) -> {
			if (path.endsWith(".yml")) {
				assertThat(new Yaml().<Object>load(file.text())).as(path).isNotNull();
			}
		});
	}

	@Test
	void eachSitesGuideNamesTheAlertFileThatItsPrometheusLoads() {
		Bundle bundle = Components.bundle(withAddOns(), Map.of());
		Map.of("", "/main-alerts.yml", "second/", "/main-second-alerts.yml").forEach((folder, file) -> {
			assertThat(bundle.file(folder + "prometheus.yml").text()).contains(file);
			assertThat(bundle.file(folder + "OPERATIONS.md").text()).contains(file);
		});
	}

	private static ClusterPlan withAddOns() {
		return Persona.MONITORING
			.plan(Map.of("sites", "distant", "rpo", "zero", "backups", "host", "monitoring", "prometheus"), Map.of());
	}

	@Test
	void anEarlierInventoryKeepsItsOneCluster() {
		ClusterPlan plan = plan("", "");
		assertThat(Components.bundle(plan, Map.of()).files().keySet())
			.noneMatch((path) -> path.matches("second/.*|promote.yml|.*pg-ha-site"));
		assertThat(plan.parts().stream().flatMap((part) -> part.concerns(plan).stream())).extracting(Finding::rule)
			.contains("standby-lacks-hosts");
	}

	@Test
	void linesAreReadAsPeopleTypeThemAndSavedClean() {
		ClusterPlan plan = plan(
				"\ufeff# far away\r\n10.2.0.11\tdb4.example.org db4\r\n\r\ndb5, ansible_host=10.2.0.12 ansible_port = 2222\r\ndb6 10.2.0.13/24 # rack 2\r\n",
				" 10.2.0.100 ");
		assertThat(plan.record())
			.containsEntry("standbyHosts",
					List.of("db4 10.2.0.11 roles=postgresql+etcd", "db5 10.2.0.12 sshPort=2222 roles=postgresql+etcd",
							"db6 10.2.0.13 roles=postgresql+etcd"))
			.containsEntry("applicationCidrs", List.of("10.1.0.0/24", "10.2.0.0/24"));
		assertThat(Inventory.parse(plan.shape(), plan.inventory().toMap())).isEqualTo(plan.inventory());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			db6 10.2.0.13 | ''                   | 10.2.0.100 | standbyHosts
			db6           | db1                  | 10.2.0.100 | standbyHosts[2]
			10.2.0.13     | 10.1.0.100           | 10.2.0.100 | standbyHosts[2]
			10.2.0.13     | 10.3.0.13            | 10.2.0.100 | standbyHosts[2]
			10.2.0.13     | 10.2.0.313           | 10.2.0.100 | standbyHosts[2]
			10.2.0.13     | 10.2.0.13 port=2     | 10.2.0.100 | standbyHosts[2]
			db6           | db6                  | ''         | standbyVip
			db6           | db6                  | 10.1.0.101 | standbyVip
			""")
	void mistakesNameTheirField(String right, String wrong, String vip, String field) {
		assertThatExceptionOfType(InvalidInventoryException.class)
			.isThrownBy(() -> plan(LINES.replace(right, wrong), vip))
			.satisfies((refusal) -> assertThat(refusal.errors()).extracting(InputError::field).containsExactly(field));
	}

	@Test
	void oneServerCanStandByForThreeHostsWithoutAVip() {
		Bundle bundle = Components.bundle(plan("dr1 10.2.0.11", ""), Map.of());
		assertThat(bundle.file("second/hosts/dr1/etc/patroni/config.yml").text())
			.contains("host: 10.1.0.11,10.1.0.12,10.1.0.13");
		assertThat(bundle.files().keySet()).noneMatch((path) -> path.matches("second/.*(keepalived.conf|haproxy.cfg)"));
		assertThat(bundle.file("STANDBY.md").text()).contains("host=10.1.0.100,10.2.0.11");
	}

	@Test
	void twoServersShareABackupHostAndAnApplicationsNeeds() {
		Bundle bundle = Components.bundle(Persona.MONITORING
			.plan(Map.of("hosts", "two", "rpo", "seconds", "backups", "host"), Map.of("backupHostAddress", "192.0.2.41",
					"locale", "en_US.UTF-8", "extensionPackages", List.of("postgis"))),
				Map.of());
		for (String site : List.of("", "second/")) {
			assertThat(bundle.file(site + "inventory.yml").text()).contains("backup1:").doesNotContain("backup1-b");
			assertThat(bundle.file(site + "topology.json").text()).contains("postgresql-17-postgis-3", "locales");
		}
		assertThat(bundle.file("hosts/pg1/etc/patroni/config.yml").text()).contains("en_US.UTF-8");
	}

	@Test
	void anEarlierFileWithExampleHostsKeepsBothBackupHosts() {
		ClusterPlan plan = Recommendations.generated(Map.of("sites", "distant", "hosts", "three", "backups", "host"),
				Map.of("size", "simple-3", "hosts",
						IntStream.of(1, 2, 3)
							.mapToObj((number) -> Map.of("name", "db" + number, "address", "192.0.2.1" + number))
							.toList()))
			.plan();
		assertThat(Components.bundle(plan, Map.of()).files()).containsKeys("second/hosts/pg3-b/install.sh",
				"second/hosts/backup1-b/install.sh", "second/tasks/follow-site-step.yml");
	}

}
