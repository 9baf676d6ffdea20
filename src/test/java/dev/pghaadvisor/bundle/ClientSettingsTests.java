package dev.pghaadvisor.bundle;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.plan.ClusterPlan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that every driver's snippet follows the plan. The lab's suite {@code clients}
 * runs them.
 */
class ClientSettingsTests {

	@ParameterizedTest
	@CsvSource({ "criticality=lab, 192.0.2.100, 5432, true", "encryption=plain, 192.0.2.100, 5000, false",
			"routing=pooling, 192.0.2.100, 6000, true", "drivers=multi-host, 192.0.2.13, 5432, true",
			"network=aws, BALANCER, 5432, true" })
	void everySnippetHasTheClustersAddressAndTls(String answer, String host, String port, boolean tls) {
		ClusterPlan plan = Recommendations.ADVISOR
			.evaluate(Recommendations.answers(answer), Map.of("database", "shop", "applicationUser", "till"))
			.plan();
		List<List<ClientSettings.Driver>> sections = ClientSettings.of(plan).sections();
		assertThat(sections).extracting((section) -> section.get(0).id())
			.startsWith("spring", "django", "rails", "laravel", "service")
			.hasSize(12);
		assertThat(ClientSettings.of(plan).drivers()).extracting(ClientSettings.Driver::id)
			.contains("libpq", "hikari", "jdbc", "node", "pgx", "asyncpg", "npgsql")
			.doesNotHaveDuplicates();
		assertThat(sections).allSatisfy((section) -> {
			String code = section.stream().map(ClientSettings.Driver::code).collect(Collectors.joining());
			assertThat(code).contains(host).containsIgnoringCase("keepalive");
			assertThat(code.contains("ca.crt")).as(code).isEqualTo(tls);
			// A service file has no login, and bypasses the pooler.
			assertThat(code).contains(section.get(0).id().equals("service") ? List.of(port.replace("6000", "5000"))
					: List.of(port, "shop", "till"));
		});
	}

	@ParameterizedTest
	@CsvSource({ "none, false", "session, false", "transaction, true" })
	void npgsqlResetsItsSessionsUnlessThePoolerSharesThem(String pooler, boolean skipsReset) {
		assertThat(npgsql("pooler=" + pooler).contains("No Reset On Close=true")).isEqualTo(skipsReset);
	}

	@ParameterizedTest
	@CsvSource({ "network=routed&drivers=multi-host", "sites=two" })
	void npgsqlGetsTheTargetOfSeveralHostsOutsideItsString(String answers) {
		assertThat(npgsql(answers)).contains(".BuildMultiHost().WithTargetSession(TargetSessionAttributes.ReadWrite)")
			.doesNotContain("Target Session Attributes=");
	}

	@ParameterizedTest
	@CsvSource({ "criticality=lab, 3", "drivers=multi-host, 20" })
	void railsOutwaitsADeadHostInAList(String answers, int seconds) {
		assertThat(snippet("rails", answers)).contains("\n    connect_timeout: " + seconds + "\n");
	}

	@ParameterizedTest
	@CsvSource({ "pooler=transaction, 5000", "pooler=session&criticality=lab, 5432" })
	void migrationsBypassThePooler(String answers, int port) {
		assertThat(settings(answers, Map.of()).notes().toString()).contains("on the direct port, " + port);
		assertThat(snippet("spring", answers)).contains("spring.flyway.url=jdbc:postgresql://192.0.2.100:" + port);
		for (String framework : List.of("django", "rails", "laravel")) {
			assertThat(snippet(framework, answers)).contains("Migrate with: MIGRATION_PORT=" + port + " ");
			assertThat(snippet(framework, "pooler=none")).doesNotContain("MIGRATION_PORT");
		}
	}

	@ParameterizedTest
	@CsvSource({ "encryption=plain, prefer", "pooler=none, require" })
	void laravelGetsAnSslModeThatPgDumpAccepts(String answers, String mode) {
		assertThat(snippet("laravel", answers)).contains("'sslmode' => '" + mode + "',");
	}

	@ParameterizedTest
	@CsvSource({ "criticality=lab&hosts=one, extensions temp-files", "criticality=lab, unlogged extensions temp-files",
			"criticality=lab&pooler=session, unlogged extensions temp-files",
			"criticality=lab&pooler=transaction, unlogged shared-sessions extensions temp-files",
			"read-scaling=now&hosts=three, unlogged cancels conflicts quiet-sessions extensions temp-files",
			"read-scaling=now&hosts=two-and-witness, unlogged conflicts quiet-sessions extensions temp-files",
			"read-scaling=now&criticality=internal&network=aws, unlogged cancels conflicts extensions temp-files",
			"read-scaling=now&criticality=internal&drivers=multi-host, unlogged conflicts extensions temp-files" })
	void onlyTheDifferencesOfThisClusterAreListed(String answers, String points) {
		assertThat(settings(answers, Map.of()).differences()).map((point) -> point.key().replace("connect.", ""))
			.containsExactly(points.split(" "));
	}

	@ParameterizedTest
	@CsvSource({ "90s, 1", "-1, 0" })
	void conflictsFollowTheUsersOwnDelay(String delay, int points) {
		assertThat(
				settings("read-scaling=now", Map.of("postgresqlSettings", Map.of("max_standby_streaming_delay", delay)))
					.differences())
			.filteredOn((point) -> point.key().equals("connect.conflicts"))
			.hasSize(points)
			.allMatch((point) -> point.english().contains(" 90 s "));
	}

	@Test
	void bothZipsListTheDifferencesAndKeepQuietSessions() {
		for (Sample sample : List.of(Sample.DEFAULT, Sample.DEFAULT_SCRIPT)) {
			assertThat(ClientSettings.of(sample.plan()).differences()).hasSize(6)
				.allSatisfy((point) -> assertThat(sample.bundle().file("CONNECT.md").text())
					.contains("\n- " + point.english() + "\n"));
			assertThat(sample.bundle().file("hosts/pg1/etc/haproxy/haproxy.cfg").text()).contains("timeout client 24d",
					"timeout server 24d", "hard-stop-after 30m", "balance leastconn");
			assertThat(sample.bundle().file("OPERATIONS.md").text()).contains("takes the VIP about 3.6 s after");
		}
	}

	@Test
	void afterAnImportEverySnippetNamesTheImportedRole() {
		ClientSettings settings = settings("existing-data=other", Map.of("database", "spare", "applicationUser",
				"unused", "importedRoles", List.of("till postgres shop", "clerk billing")));
		assertThat(settings.drivers()).filteredOn((driver) -> !driver.id().matches("sockets|service|unit"))
			.allSatisfy(
					(driver) -> assertThat(driver.code()).contains("till", "shop").doesNotContain("spare", "unused"));
		assertThat(settings.notes().toString()).contains("the role till").doesNotContain("secrets/application");
		assertThat(settings("existing-data=other", Map.of()).notes().toString()).contains("new, empty database app");
	}

	@ParameterizedTest
	@CsvSource({ "revenue, '192.0.2.12,192.0.2.13,192.0.2.11', true",
			"internal, '192.0.2.11,192.0.2.12,192.0.2.13', false" })
	void aListOfHaproxyHostsEndsWithTheFirstLeader(String criticality, String hosts, boolean explained) {
		String answers = "drivers=multi-host&hosts=three&criticality=" + criticality;
		assertThat(snippet("libpq", answers)).startsWith("host=" + hosts + " ");
		assertThat(settings(answers, Map.of()).notes().toString().contains("has pg1 last")).isEqualTo(explained);
	}

	@Test
	void nodeOnlyGetsAUrlForOneAddress() {
		assertThat(snippet("node-url", "criticality=lab")).contains("//app@192.0.2.100:5432/app?",
				"sslmode=verify-full");
		assertThat(settings("drivers=multi-host", Map.of()).drivers()).map(ClientSettings.Driver::id)
			.contains("node")
			.doesNotContain("node-url");
	}

	private static ClientSettings settings(String answers, Map<String, Object> inventory) {
		return ClientSettings.of(Recommendations.ADVISOR.evaluate(Recommendations.answers(answers), inventory).plan());
	}

	private static String npgsql(String answers) {
		return snippet("npgsql", answers);
	}

	private static String snippet(String id, String answers) {
		return settings(answers, Map.of()).drivers()
			.stream()
			.filter((driver) -> driver.id().equals(id))
			.findFirst()
			.orElseThrow()
			.code();
	}

}
