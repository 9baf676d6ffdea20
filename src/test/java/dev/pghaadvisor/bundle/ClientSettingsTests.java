package dev.pghaadvisor.bundle;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.plan.ClusterPlan;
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
			.evaluate(Recommendations.answers("derive=all&" + answer),
					Map.of("database", "shop", "applicationUser", "till"))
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

	private static String npgsql(String answers) {
		return snippet("npgsql", answers);
	}

	private static String snippet(String id, String answers) {
		ClusterPlan plan = Recommendations.ADVISOR.evaluate(Recommendations.answers("derive=all&" + answers), Map.of())
			.plan();
		return ClientSettings.of(plan)
			.drivers()
			.stream()
			.filter((driver) -> driver.id().equals(id))
			.findFirst()
			.orElseThrow()
			.code();
	}

}
