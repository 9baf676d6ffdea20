package dev.pghaadvisor.plan.inventory;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.component.addons.Extensions;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class LibraryTests {

	@ParameterizedTest
	@CsvSource({ "debian-13, pg-cron, pg_cron", "debian-13, pg_partman, pg_partman_bgw", "debian-13, pg_audit, pgaudit",
			"debian-13, timescale, timescaledb", "debian-13, pgvector, vector=postgresql-17-pgvector",
			"debian-13, none, library=package", "debian-13, pg_cron and pgaudit, library=package",
			"debian-14, pg_squeeze=postgresql-17-squeeze, pg_squeeze=postgresql-18-squeeze",
			"debian-13, timescaledb=timescaledb-2-postgresql-16, timescaledb=timescaledb-2-postgresql-17",
			"debian-12, timescaledb, timescaledb=timescaledb-2-postgresql-15" })
	void aLibraryThatCannotLoadIsRefusedWithAnAlternative(String platform, String typed, String alternative) {
		assertThatExceptionOfType(InvalidInventoryException.class).isThrownBy(() -> plan(platform, typed))
			.satisfies((refusal) -> assertThat(refusal.errors()).singleElement().satisfies((error) -> {
				assertThat(error.field()).isEqualTo("preloadLibraries");
				assertThat(error.valid()).singleElement().asString().endsWith(alternative);
			}));
	}

	@ParameterizedTest
	@ValueSource(strings = { "auto_explain", "pg_cron", "pg_squeeze=postgresql-17-squeeze", "own=acme-own2",
			"timescaledb=timescaledb-2-postgresql-17" })
	void aLibraryWithAPackageIsAcceptedWithoutAWarning(String typed) {
		assertThat(new Extensions().concerns(plan("debian-13", typed))).isEmpty();
	}

	@Test
	void namesTheEditionOfTheDefaultTimescalePackage() {
		List<Finding> concerns = new Extensions().concerns(plan("debian-13", "timescaledb"));

		assertThat(concerns).singleElement().asString().contains("Apache", "timescaledb-2-postgresql-17");
	}

	@Test
	void aRunningClusterKeepsALibraryThatWasInstalledByHand() {
		Shape shape = plan("debian-13", "pg_cron").shape();
		assertThat(Inventory
			.parse(shape, new AskedCluster.Recorded(Built.of(shape)), Map.of("preloadLibraries", "pg_hint_plan"))
			.toMap()).containsEntry("preloadLibraries", List.of("pg_hint_plan"));
		assertThatExceptionOfType(InvalidInventoryException.class).isThrownBy(() -> Inventory.parse(shape,
				new AskedCluster.Recorded(Built.of(shape)), Map.of("preloadLibraries", "pg-cron")));
	}

	private static ClusterPlan plan(String platform, String libraries) {
		return Persona.LEDGER.plan(Map.of("platform", platform), Map.of("preloadLibraries", libraries));
	}

}
