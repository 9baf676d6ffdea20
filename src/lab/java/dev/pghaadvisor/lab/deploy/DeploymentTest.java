package dev.pghaadvisor.lab.deploy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stepwise;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.drill.Drill;
import dev.pghaadvisor.lab.drill.Stage;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.lab.record.Recording;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.shape.Role;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs all steps in order on one cluster, because installing a cluster takes longer than
 * any step. Follows the bundle's README on fresh, offline servers. If a step needs manual
 * intervention, the bundle has a bug.
 */
@Lab
@OnTheApplication
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(Stepwise.class)
abstract class DeploymentTest {

	/** curl prints 000 if it gets no response. */
	private static final String STRANGER = """
			patroni=https://%s:8008 etcd=https://%s:2379 database='%s' user='%s'
			ask() {
				printf '%%s: ' "$1"
				shift
				curl --noproxy '*' -s -o /dev/null -m 5 -w '%%{http_code}\n' "$@" || true
			}
			. /etc/patroni_env.conf
			change="-X PATCH -d {} $patroni/config"
			ask "Patroni in plain text" "http${patroni#https}/health"
			ask "Patroni's health" --cacert /etc/pg-ha/tls/ca.crt "$patroni/health"
			ask "a change without a certificate" -k -u "patroni:$PATRONI_RESTAPI_PASSWORD" $change
			ask "a change without a password" -k --cert /etc/pg-ha/tls/host.pem $change
			ask "etcd in plain text" "http${etcd#https}/version"
			ask "etcd without a certificate" -k "$etcd/version"
			ask "etcd with a certificate that is not for it" -k --cert /etc/pg-ha/tls/host.pem "$etcd/version"
			enter() {
				PGPASSWORD=$(cat /etc/patroni/application_password) psql -X "host=${patroni#https://} port=5432 $1" 2>&1 |
					grep -q "no pg_hba.conf entry" && echo refused || echo "not refused"
			}
			patroni=${patroni%%:8008}
			printf 'PostgreSQL in plain text: '
			enter "sslmode=disable dbname=$database user=$user"
			printf "PostgreSQL's superuser: "
			enter "sslmode=require dbname=postgres user=postgres"
			""";

	private static final Pattern RECAP_WITHOUT_CHANGE = Pattern.compile("ok=\\d+ +changed=0 +unreachable=0 +failed=0 ");

	private Persona persona;

	private Map<String, Object> inventory;

	private ClusterPlan plan;

	private Stopwatch stopwatch;

	private Servers servers;

	private Deployment deployment;

	@Autowired
	private MockMvcTester application;

	/** Selects the persona whose bundle is deployed. Call this before the first step. */
	final void take(Persona persona) {
		take(persona, Map.of());
	}

	/** Selects the persona and sets inventory fields in the API's format. */
	final void take(Persona persona, Map<String, Object> inventory) {
		this.persona = persona;
		this.inventory = persona.sample().with(Map.of(), inventory).request().inventory().fields();
		this.plan = persona.plan(inventory);
		this.stopwatch = new Stopwatch(persona.shape());
	}

	@AfterAll
	void end() {
		if (this.servers != null) {
			this.servers.close();
			this.servers = null;
			this.stopwatch.total();
		}
	}

	@Test
	@Order(10)
	@DisplayName("Install with Ansible and write through the entry point")
	void thePlaybookInstallsAClusterFromTheZip() {
		this.servers = this.stopwatch.part("booting " + this.plan.allHosts().size() + " servers",
				() -> Servers.boot(this.plan));
		this.deployment = new Deployment(this.servers,
				Download.of(this.application, this.persona.answers(), this.inventory), this.stopwatch);
		prepare(this.deployment);
		itLooksWithoutClaimingAnything();
		this.deployment.install();
		this.deployment.verify();
		this.deployment.client().writeThrough(this.plan);
	}

	/** Unpacks the bundle and generates its passwords and certificates. */
	void prepare(Deployment deployment) {
		deployment.unpackAndPrepare();
	}

	private void itLooksWithoutClaimingAnything() {
		assertThat(this.deployment.playbook("--check --diff --tags files site.yml", "what a first run would do"))
			.contains("Nothing is installed here yet. A first run installs ");
		this.plan.allHosts()
			.forEach((host) -> this.servers.on(host.address().toString(), "test ! -e /etc/pg-ha").run().orThrow());
	}

	@Test
	@Order(20)
	@DisplayName("Switch over with `drill.yml` while a client writes")
	void theDrillSwitchesOverDuringWrites() {
		PlaybookDrills.Drilled drilled = this.deployment.drills().switchOverUnderLoad(this.plan);
		itWentAsPromised(drilled.table());
		JsonNode written = drilled.written();
		System.out.println(this.persona.shape() + ": switchover with a writer on: " + written);
		assertThat(written.path("lost").asInt(-1)).isZero();
		assertThat(written.path("writing").asBoolean()).isTrue();
		assertThat(written.path("acknowledged").asInt()).isGreaterThan(50);
	}

	/** Simulates an intruder connecting from a host that the firewall allows. */
	@Test
	@Order(25)
	@DisplayName("Reject clients without a certificate or TLS")
	void clientsWithoutACertificateAreRejected() {
		List<Host> databases = this.plan.with(Role.POSTGRESQL);
		assertThat(this.servers
			.on(databases.get(1).address().toString(),
					STRANGER.formatted(databases.get(0).address(), this.plan.with(Role.ETCD).get(0).address(),
							this.plan.inventory().database(), this.plan.inventory().applicationUser()))
			.within(60)
			.run()
			.orThrow()).isEqualTo("""
					Patroni in plain text: 000
					Patroni's health: 200
					a change without a certificate: 403
					a change without a password: 401
					etcd in plain text: 000
					etcd without a certificate: 000
					etcd with a certificate that is not for it: 000
					PostgreSQL in plain text: refused
					PostgreSQL's superuser: refused
					""");
	}

	@Test
	@Order(30)
	@DisplayName("Run `site.yml` again and check that nothing changes")
	void rerunningThePlaybookChangesNothing() {
		assertThat(recap(this.deployment.playbook("site.yml", "second site.yml"))).hasSameSizeAs(this.plan.allHosts())
			.allMatch((line) -> RECAP_WITHOUT_CHANGE.matcher(line).find());
	}

	/**
	 * These drills are part of every deployment, regardless of the entry point. Times are
	 * printed but not checked, since this machine might be busy. All guarantees are
	 * checked except the one about read-only errors. That guarantee depends on timing
	 * too, because Patroni reports a leader before PostgreSQL is promoted.
	 */
	@Test
	@Order(50)
	@DisplayName("Power off the leader, then switch over, with applications connected")
	void applicationsSurviveAFailoverAndASwitchover() {
		try (Stage stage = Stage.set(this.servers, this.plan, this.deployment.applicationPassword())) {
			Recording recording = new Recording(stage);
			List<Drill> drills = List.of(Drill.of(Scenario.LEADER_POWEROFF).atMost(1),
					Drill.of(Scenario.SWITCHOVER).atMost(1));
			this.stopwatch.part("drills with applications on", () -> {
				recording.play(drills, (each) -> {
				});
				return drills;
			});
			assertThat(recording.runs()).hasSameSizeAs(drills)
				.allSatisfy((name, runs) -> assertThat(runs).singleElement().satisfies((run) -> {
					assertThat(run.broken()).as(name)
						.allMatch((sentence) -> sentence.endsWith("a read-only server (25006)."));
					assertThat(run.observation().outage("transaction", run.observation().fault() - 2))
						.as("an outage of " + name)
						.isGreaterThan(0.5);
					assertThat(run.observation().lost("pool")).isZero();
				}));
		}
	}

	static void itWentAsPromised(DrillTable table) {
		System.out.println(table.text());
		assertThat(table.text()).contains(" took over from ", "the forecast");
		assertThat(table.measured("of which lost")).containsOnly(0.0);
		assertThat(table.measured("committed transactions")).allMatch((count) -> count > 50);
	}

	private static List<String> recap(String output) {
		return output.substring(output.indexOf("PLAY RECAP")).lines().filter((line) -> line.contains("ok=")).toList();
	}

	/** Returns all settings for each server (see {@link Servers#settings}). */
	static Map<String, List<String>> settings(Servers servers, ClusterPlan plan) {
		Map<String, List<String>> settings = new LinkedHashMap<>();
		for (Host host : plan.allHosts()) {
			settings.put(host.name().toString(), ServerSettings.list(servers, host.address().toString()));
		}
		return settings;
	}

	Persona persona() {
		return this.persona;
	}

	ClusterPlan plan() {
		return this.plan;
	}

	Stopwatch stopwatch() {
		return this.stopwatch;
	}

	Servers servers() {
		return this.servers;
	}

	Deployment deployment() {
		return this.deployment;
	}

	MockMvcTester application() {
		return this.application;
	}

}
