package dev.pghaadvisor.lab.record;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.forecast.evidence.DrillSummary;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.evidence.Timers;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.lab.drill.Drill;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for {@link RecordedCluster}. */
@Exhaustive
class RecordedClusterTests {

	private static final Map<String, Evidence> RECORDINGS = Measurements.bundled().files();

	static Stream<String> shapes() {
		return Arrays.stream(Persona.values()).map(Persona::shape);
	}

	@ParameterizedTest
	@MethodSource("shapes")
	void recordsAShapeWithDefaultAndZeroLossAnswers(String shape) {
		assertThat(RecordedCluster.of(shape).plan().synchronous().on()).isFalse();
		assertThat(RecordedCluster.of(shape).plan().patroni().ttl()).isEqualTo(30);
		RecordedCluster strict = RecordedCluster.of(shape + "-rpo-zero-rto-30s");
		// One server has no standby that could confirm a commit.
		assertThat(strict.plan().synchronous().on()).isEqualTo(!strict.plan().shape().single());
		// Cross-site and cloud networks can stall, so no answer shortens the ttl. One
		// server gains nothing from a shorter one.
		assertThat(strict.plan().patroni().ttl()).isEqualTo((strict.plan().shape().placement() == Placement.THREE_SITES
				|| strict.plan().balancer() != null || strict.plan().shape().single()) ? 30 : 20);
		assertThat(strict.plan().shape().id()).isEqualTo(shape);
		assertThat(strict.altered()).isEmpty();
	}

	@Test
	void patronisSamplesAreRecordedWithTheSameAnswers() {
		RecordedCluster altered = RecordedCluster.of("debian-13-full-3-preset-business-patroni-samples");
		assertThat(altered.altered()).contains("sample files");
		assertThat(altered.options()).isEqualTo(RecordedCluster.of("debian-13-full-3-preset-business").options());
	}

	@ParameterizedTest
	@ValueSource(strings = { "debian-11-simple-3", "debian-13-simple-3-fast", "debian-13-full-8-rpo-zero" })
	void anUnknownNameFailsAndListsTheValidNames(String name) {
		assertThatIllegalArgumentException().isThrownBy(() -> RecordedCluster.of(name))
			.withMessageContaining("Valid shapes:")
			.withMessageContaining("rpo-zero-rto-30s");
	}

	/**
	 * Scenarios recorded for every cluster. The remaining scenarios were added later.
	 */
	private static final List<Scenario> FIRST = List.of(Scenario.values())
		.subList(0, Scenario.RESTART_ALL.ordinal() + 1);

	/** The failures that a report lists. A preset only needs these. */
	private static final Set<Scenario> LISTED = Set.of(Scenario.POSTGRES_CRASH, Scenario.LEADER_POWEROFF,
			Scenario.LEADER_NETSPLIT, Scenario.SWITCHOVER, Scenario.REPLICA_POWEROFF);

	/** Footprints that aren't in this set are tested in their own scenarios. */
	private static final Set<Footprint> EARLY = Set.of(Footprint.SIMPLE_3, Footprint.FULL_3, Footprint.FULL_5,
			Footprint.FULL_8);

	private static final Map.Entry<String, String> PLAIN = Map.entry("encryption", "plain");

	@Test
	void aClusterCanBeRecordedWithoutTls() {
		RecordedCluster plain = RecordedCluster.of("debian-13-full-5-rpo-zero-rto-30s-plain");
		assertThat(plain.options()).containsEntry("encryption", "plain").containsEntry("rpo", "zero");
		assertThat(plain.plan().transport()).isEqualTo(Transport.PLAIN);
		assertThat(plain.altered()).isEmpty();
	}

	@Test
	void aPresetCanBeRecordedWithAsynchronousReplication() {
		String name = "debian-13-simple-3-preset-internal-tool-asynchronous";
		assertThat(Timers.of(RecordedCluster.of(name).plan())).isEqualTo(RECORDINGS.get(name + ".json").timers());
	}

	@Test
	void eachRecordingsNameLeadsToItsAnswers() {
		RECORDINGS.forEach((file, evidence) -> {
			RecordedCluster named = RecordedCluster.of(file.replace(".json", ""));
			// Older recordings can lack answers that were added later. The first
			// recordings also had no TLS. A preset's target can change without its
			// cluster.
			assertThat(evidence.options().entrySet()).as(file)
				.allMatch((option) -> option.equals(PLAIN) || option.getKey().equals("availability")
						|| named.options().entrySet().contains(option));
			assertThat(evidence.altered()).as(file).isEqualTo(named.altered());
		});
	}

	@Test
	void everyWholeRecordingHasAllRunsOfTheOriginalScenarios() {
		RECORDINGS.forEach((file, evidence) -> {
			boolean whole = evidence.asShipped() && EARLY.contains(evidence.shape().preset().orElseThrow())
					&& evidence.shape().placement() == Placement.TOGETHER
					&& evidence.shape().entry() == ClientAccess.KEEPALIVED
					&& FIRST.stream().anyMatch((one) -> !LISTED.contains(one) && evidence.drill(one).isPresent());
			if (whole) {
				// Three runs are enough on a busy database.
				int enough = evidence.load().isEmpty() ? Integer.MAX_VALUE : 3;
				scenarios(evidence).filter(FIRST::contains)
					.forEach((scenario) -> assertThat(runs(evidence, scenario)).as("runs of %s in %s", scenario, file)
						.isGreaterThanOrEqualTo(Math.min(enough, Drill.of(scenario).runs())));
			}
		});
	}

	@Test
	void theLaterScenariosAreRecorded() {
		Evidence shop = RECORDINGS.get("debian-13-full-8-preset-shop.json");
		assertThat(scenarios(shop)).filteredOn((scenario) -> !FIRST.contains(scenario))
			.hasSize(7)
			.allMatch((scenario) -> runs(shop, scenario) > 0);
	}

	@ParameterizedTest
	@CsvSource({ "debian-13-simple-2w-rpo-zero-rto-30s, leader_poweroff switchover replica_poweroff witness_poweroff",
			"debian-13-simple-3-cloud-lb-rpo-zero-rto-30s, leader_poweroff switchover replica_poweroff postgres_crash",
			"debian-13-simple-6-rpo-zero-rto-30s, leader_poweroff switchover etcd_quorum_loss both_lost",
			"debian-13-simple-3-three-sites-rpo-zero-rto-30s, leader_poweroff switchover replica_poweroff site_cut" })
	void shapeSpecificScenariosAreRecorded(String name, String scenarios) {
		assertThat(RECORDINGS.get(name + ".json").drills()).extracting(Evidence.Drill::scenario)
			.contains(scenarios.split(" "));
	}

	private static Stream<Scenario> scenarios(Evidence evidence) {
		return Forecasts.of(Recommendations.recorded(evidence.options(), evidence.shape().nodes()))
			.stream()
			.map(Forecast::scenario);
	}

	private static int runs(Evidence evidence, Scenario scenario) {
		return evidence.drill(scenario).map(DrillSummary::runs).orElse(0);
	}

}
