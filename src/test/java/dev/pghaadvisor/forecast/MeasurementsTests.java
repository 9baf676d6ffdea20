package dev.pghaadvisor.forecast;

import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.evidence.DrillSummary;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.EvidenceMatrix;
import dev.pghaadvisor.forecast.evidence.EvidenceTable;
import dev.pghaadvisor.forecast.evidence.MeasuredOutage;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.evidence.Timers;
import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.ForecastsTests;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for {@link Measurements}, using made-up numbers. */
class MeasurementsTests {

	private static final Shape SHAPE = ForecastsTests.shape(Design.SIMPLE);

	private static final PatroniTimers PATRONI = new PatroniTimers(20, 5, 5, 0);

	private static final Synchronous ON = new Synchronous(true, 1);

	private static final Timers TIMERS = Timers.of(PATRONI, ON, null, null);

	@Test
	void measuredForecastShowsRangeRunCountAndDate() {
		assertThat(told(Scenario.LEADER_POWEROFF, TIMERS, evidence(TIMERS, poweroff()), false))
			.isEqualTo("measured 20.8–22.4 s (with a pool 21.5 s) in 2 runs on Debian 13, 2026-11-25");
	}

	@Test
	void omitsReadersAndRedundantRanges() {
		Evidence.Drill drill = drill(Scenario.SWITCHOVER, false, run(1, "transaction", 3.9), run(1, "pool", 3.9),
				run(1, "reader", 0.1));
		assertThat(told(Scenario.SWITCHOVER, TIMERS, evidence(TIMERS, drill), false))
			.isEqualTo("measured 3.9 s in 1 run on Debian 13, 2026-11-25");
	}

	@Test
	void unboundedOutagesAreMeasuredFromTheRepair() {
		Evidence.Drill drill = drill(Scenario.DISK_FULL, true, run(1, "transaction", 3.9));
		assertThat(told(Scenario.DISK_FULL, TIMERS, evidence(TIMERS, drill), false))
			.contains(said("proof.after-repair", "3.9 s"));
	}

	@Test
	void reportsViolatedGuarantees() {
		Evidence.Drill drill = drill(Scenario.SWITCHOVER, false, run(1, "transaction", 3),
				run(2, "transaction", 4, "It took long."), run(2, "pool", 4, "It took long.", "It was red."));
		assertThat(told(Scenario.SWITCHOVER, TIMERS, evidence(TIMERS, drill), false))
			.endsWith(", 1 of 2 runs failed: It took long. It was red.");
	}

	@Test
	void reportsThatTheFilesHaveChanged() {
		assertThat(told(Scenario.LEADER_POWEROFF, TIMERS, evidence(TIMERS, poweroff()), true))
			.endsWith("2026-11-25, with an earlier version of these files");
	}

	@Test
	void treatsDifferentTimersOnlyAsANearMatch() {
		Timers others = new Timers(30, 10, 10, 60, true, 1, false, false, "");
		assertThat(told(Scenario.LEADER_POWEROFF, others, evidence(TIMERS, poweroff()), false)).isEqualTo(
				"not proven for these settings; nearest: ttl 20 s, synchronous: 20.8–22.4 s (with a pool 21.5 s) "
						+ "in 2 runs");
		assertThat(told(Scenario.LEADER_POWEROFF, others, evidence(TIMERS, poweroff()), true))
			.endsWith("in 2 runs, with an earlier version of these files");
	}

	@Test
	void asynchronousAndSynchronousEvidenceAreKeptSeparate() {
		Timers others = new Timers(20, 5, 5, 0, false, 0, false, false, "");
		assertThat(told(Scenario.LEADER_POWEROFF, others, evidence(TIMERS, poweroff()), false))
			.isEqualTo(said("proof.none"));
	}

	@Test
	void showsTheCloserOfTwoRecordings() {
		Evidence near = evidence(new Timers(20, 5, 5, 0, true, 2, false, false, ""), poweroff());
		Evidence far = evidence(new Timers(30, 10, 10, 60, false, 0, false, false, ""), poweroff());
		Measurements both = Measurements
			.of(Map.of("debian-13-simple-3.json", far, "debian-13-simple-3-two.json", near));
		assertThat(told(Scenario.LEADER_POWEROFF, TIMERS, both, false)).contains(said("timers.two-replicas"));
	}

	@Test
	void theRangeCoversEveryNewConnectionAndLeavesOutRepairs() {
		Map<Scenario, MeasuredOutage> outages = evidence(TIMERS, poweroff(),
				drill(Scenario.DISK_FULL, true, run(1, "transaction", 3)))
			.outages();
		assertThat(outages).containsOnlyKeys(Scenario.LEADER_POWEROFF);
		assertThat(outages.get(Scenario.LEADER_POWEROFF).words()).hasToString("21–22 s");
	}

	@Test
	void ignoresRecordingsOfAlteredFiles() {
		Evidence shipped = evidence(TIMERS, poweroff());
		Evidence changed = new Evidence(shipped.platform(), shipped.design(), shipped.footprint(), shipped.entry(),
				shipped.placement(), shipped.options(), "Something else.", "", shipped.versions(), shipped.recorded(),
				shipped.model(), shipped.bundleSha256(), shipped.timers(), shipped.drills());
		assertThat(told(Scenario.LEADER_POWEROFF, TIMERS, changed, false)).isEqualTo(Forecast.NOT_PROVEN.english());
		assertThat(EvidenceTable.of("debian-13-simple-3-changed.json", changed).title().english())
			.endsWith("with changed files: Something else.");
		assertThat(EvidenceMatrix.of(Measurements.of(Map.of("debian-13-simple-3-changed.json", changed))))
			.isEqualTo(EvidenceMatrix.of(Measurements.of(Map.of())));
	}

	@Test
	void simulatedLoadBalancerIsUnprovenAndMatchesOnlyIdenticalProbes() {
		Shape behind = new Shape(Design.SIMPLE, Footprint.SIMPLE_3, ClientAccess.CLOUD_LB, Platform.DEBIAN_13);
		Timers played = Timers.of(PATRONI, ON, Balancer.AWS, null);
		Evidence evidence = behind(played);
		Measurements measurements = Measurements.of(Map.of("debian-13-simple-3-cloud-lb.json", evidence));
		assertThat(told(behind, Scenario.LEADER_POWEROFF, played, measurements, false)).startsWith(
				"not proven with the load balancer itself, only with an HAProxy that simulates an AWS Network Load Balancer "
						+ "that probes every 5 s, 2 in a row: measured 20.8–22.4 s");
		Timers slower = Timers.of(PATRONI, ON, Balancer.AWS, new Probes(10, 3, List.of()));
		assertThat(told(behind, Scenario.LEADER_POWEROFF, slower, measurements, false))
			.startsWith(Forecast.NOT_PROVEN + "; nearest: ")
			.contains(said("proof.simulated"));
		assertThat(told(Scenario.LEADER_POWEROFF, TIMERS, measurements, false))
			.isEqualTo(Forecast.NOT_PROVEN.english());
		assertThatIllegalArgumentException().isThrownBy(() -> behind(TIMERS)).withMessageContaining("balancer");
	}

	@Test
	void addsAColumnForEachRecordedEntryPoint() {
		assertThat(EvidenceMatrix
			.of(Measurements
				.of(Map.of("debian-13-simple-3-cloud-lb.json", behind(Timers.of(PATRONI, ON, Balancer.AWS, null)))))
			.shapes()).map(Message::english)
			.containsExactly("Simple design, 3 hosts on Debian 13, entry point: the cloud's load balancer, simulated");
	}

	private static Evidence behind(Timers timers) {
		Evidence evidence = evidence(TIMERS, poweroff());
		return new Evidence(evidence.platform(), evidence.design(), evidence.footprint(), "cloud-lb",
				evidence.placement(), evidence.options(), "", "", evidence.versions(), evidence.recorded(),
				evidence.model(), evidence.bundleSha256(), timers, evidence.drills());
	}

	@Test
	void untestedScenariosAreNotProven() {
		assertThat(told(Scenario.SWITCHOVER, TIMERS, evidence(TIMERS, poweroff()), false))
			.isEqualTo(Forecast.NOT_PROVEN.english());
	}

	@Test
	void reportsNoMeasurementsWithoutRecordings() {
		assertThat(told(Scenario.LEADER_POWEROFF, TIMERS, Measurements.of(Map.of()), false))
			.isEqualTo(Forecast.NOT_PROVEN.english());
	}

	@Test
	void differentShapeIsNotANearMatch() {
		List<Forecast> full = Measurements.of(Map.of("debian-13-simple-3.json", evidence(TIMERS, poweroff())))
			.beside(Forecasts.of(ClusterFacts.of(ForecastsTests.shape(Design.FULL), PATRONI, ON, 10, null)),
					ForecastsTests.shape(Design.FULL), TIMERS, (evidence) -> false);
		assertThat(full).extracting(Forecast::evidence).containsOnly(Forecast.NOT_PROVEN);
	}

	@Test
	void summaryTotalsLostWritesAndKeepsTheWorstValues() throws IOException {
		Evidence evidence = Evidence.read("x", EvidenceTests.fixture("debian-13-simple-3-rpo-seconds.json"));
		DrillSummary drill = evidence.drill(Scenario.LEADER_VMPAUSE).orElseThrow();
		assertThat(drill.runs()).isEqualTo(3);
		assertThat(drill.failedRuns()).isEqualTo(1);
		assertThat(drill.clients()).containsExactly("pool", "transaction");
		assertThat(drill.lostWrites()).isEqualTo(2 * (4 + 5 + 6));
		assertThat(drill.twoWritableLeadersSeconds()).isEqualTo(0.83);
		assertThat(drill.vipHoldersAtOnce()).isEqualTo(2);
	}

	@Test
	void medianOfAnEvenCountAveragesTheTwoMiddleValues() {
		DrillSummary drill = new DrillSummary(drill(Scenario.SWITCHOVER, false, run(1, "transaction", 1),
				run(2, "transaction", 2), run(3, "transaction", 4), run(4, "transaction", 9)));
		assertThat(drill.medianOutage()).isEqualTo(3);
		assertThat(drill.outage("transaction").english()).isEqualTo("3.0 s (1.0–9.0)");
	}

	private static String told(Scenario scenario, Timers timers, Evidence evidence, boolean earlier) {
		return told(scenario, timers, Measurements.of(Map.of("debian-13-simple-3.json", evidence)), earlier);
	}

	private static String told(Scenario scenario, Timers timers, Measurements measurements, boolean earlier) {
		return told(SHAPE, scenario, timers, measurements, earlier);
	}

	private static String told(Shape shape, Scenario scenario, Timers timers, Measurements measurements,
			boolean earlier) {
		return measurements
			.beside(Forecasts.of(ClusterFacts.of(shape, PATRONI, ON, 10, null)), shape, timers, (evidence) -> earlier)
			.stream()
			.filter((forecast) -> forecast.scenario() == scenario)
			.findFirst()
			.orElseThrow()
			.evidence()
			.english();
	}

	static Evidence evidence(Timers timers, Evidence.Drill... drills) {
		return new Evidence("debian-13", "simple", "simple-3", "keepalived", "together", Map.of(), "", "",
				Map.of("postgresql", "17", "patroni", "4", "etcd", "3"), LocalDate.of(2026, 11, 25), Forecasts.MODEL,
				"0".repeat(64), timers, List.of(drills));
	}

	private static Evidence.Drill poweroff() {
		return drill(Scenario.LEADER_POWEROFF, false, run(1, "transaction", 20.83), run(1, "pool", 21.5),
				run(2, "transaction", 22.4));
	}

	static Evidence.Drill drill(Scenario scenario, boolean unbounded, Run... runs) {
		return new Evidence.Drill(scenario.id(), new Evidence.Expected(1, 2, 3), unbounded, 0, List.of(runs));
	}

	static Run run(int run, String client, double outage, String... broken) {
		return new Run(run, client, 1, outage, 0, 0, 1, 0, 1, 0, 5, Map.of(), 0, List.of(broken), "");
	}

}
