package dev.pghaadvisor.forecast.outage;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.requirement.Shortfalls;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.ExampleAdvice;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static dev.pghaadvisor.support.Sentences.ANY;
import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

/** Tests for {@link Forecasts}. */
public class ForecastsTests {

	private static final PatroniTimers SHARP = new PatroniTimers(20, 5, 5, 0);

	private static final PatroniTimers SLOW = new PatroniTimers(30, 10, 10, 300);

	private static final Synchronous ON = new Synchronous(true, 1);

	private static final Synchronous OFF = new Synchronous(false, 0);

	/** Returns the reference layout of a design. */
	public static Shape shape(Design design) {
		return new Shape(design, (design == Design.FULL) ? Footprint.FULL_8 : Footprint.SIMPLE_3,
				ClientAccess.KEEPALIVED, Platform.DEBIAN_13);
	}

	@Test
	void bypassingTheLoadBalancerSkipsItsProbes() {
		ClusterPlan behind = Persona.STARTUP.plan();
		Probes probes = Probes.USUAL;
		assertThat(switchover(Forecasts.of(behind)).best()
				- switchover(Forecasts.of(ClusterFacts.of(behind).aroundBalancer())).best())
			.isCloseTo((probes.threshold() - 1) * probes.intervalSeconds(), within(1.0));
		ClusterPlan alone = Persona.MONITORING.plan();
		assertThat(Forecasts.of(ClusterFacts.of(alone).aroundBalancer())).isEqualTo(Forecasts.of(alone));
	}

	private static Forecast switchover(List<Forecast> forecasts) {
		return forecasts.stream()
			.filter((forecast) -> forecast.scenario() == Scenario.SWITCHOVER)
			.findFirst()
			.orElseThrow();
	}

	@ParameterizedTest
	@EnumSource(Design.class)
	void everyScenarioOfTheDesignIsForecastOnceInOrder(Design design) {
		List<Scenario> forecast = Forecasts.of(ClusterFacts.of(shape(design), SHARP, ON, 10, null))
			.stream()
			.map(Forecast::scenario)
			.toList();
		List<Scenario> expected = List.of(Scenario.values())
			.stream()
			.filter((scenario) -> scenario != Scenario.WITNESS_POWEROFF && scenario != Scenario.SITE_CUT)
			.filter((scenario) -> design == Design.FULL
					|| scenario != Scenario.HAPROXY_KILL && scenario != Scenario.LB_POWEROFF)
			.toList();
		assertThat(forecast).isEqualTo(expected);
	}

	@ParameterizedTest
	@EnumSource(value = Footprint.class, names = { "SIMPLE_2W", "FULL_2W" })
	void failedWitnessCausesNoOutage(Footprint footprint) {
		Shape shape = new Shape(footprint.design(), footprint, ClientAccess.KEEPALIVED, Platform.DEBIAN_13);
		assertThat(Forecasts.of(ClusterFacts.of(shape, SHARP, ON, 10, null)))
			.filteredOn((forecast) -> forecast.scenario() == Scenario.WITNESS_POWEROFF)
			.singleElement()
			.satisfies((forecast) -> assertThat(forecast.worst()).isLessThan(1));
	}

	@Test
	void isolatedSiteCausesTheSameOutageAsAFailedHost() {
		Shape spread = new Shape(Design.SIMPLE, Footprint.SIMPLE_3, ClientAccess.KEEPALIVED, Platform.DEBIAN_13,
				Placement.THREE_SITES);
		List<Forecast> forecasts = Forecasts.of(ClusterFacts.of(spread, SHARP, ON, 10, null));
		assertThat(forecasts).filteredOn((forecast) -> forecast.scenario() == Scenario.SITE_CUT)
			.singleElement()
			.satisfies((forecast) -> assertThat(forecast.expected())
				.isEqualTo(forecast(Design.SIMPLE, SHARP, ON, Scenario.LEADER_NETSPLIT).expected()));
		assertThat(forecasts).extracting(Forecast::scenario).doesNotContain(Scenario.WITNESS_POWEROFF);
	}

	@ParameterizedTest
	@EnumSource(Design.class)
	void everyForecastDescribesClientImpactAndItsCalculation(Design design) {
		for (Synchronous synchronous : List.of(ON, OFF)) {
			for (PatroniTimers timers : List.of(SHARP, SLOW)) {
				assertThat(Forecasts.of(ClusterFacts.of(shape(design), timers, synchronous, 10, null)))
					.allSatisfy((forecast) -> {
						assertThat(forecast.clientSees().english()).endsWith(".").doesNotContain("%");
						assertThat(forecast.how().english()).endsWith(".").doesNotContain("%");
						assertThat(forecast.best()).isBetween(0.0, forecast.expected());
						assertThat(forecast.worst()).isGreaterThanOrEqualTo(forecast.expected());
					});
			}
		}
	}

	@Test
	void computedForecastsAreNotLabelledAsMeasured() {
		assertThat(Forecasts.of(ClusterFacts.of(shape(Design.FULL), SHARP, ON, 10, null)))
			.extracting(Forecast::evidence)
			.containsOnly(Forecast.NOT_PROVEN);
	}

	@Test
	void fullDiskOutageIsUnboundedWithoutImmediateFailover() {
		assertThat(unbounded(Design.SIMPLE, SLOW, OFF)).containsExactly(Scenario.DISK_FULL, Scenario.BOTH_LOST,
				Scenario.ALL_DARK);
		assertThat(unbounded(Design.SIMPLE, SHARP, ON)).containsExactly(Scenario.BOTH_LOST, Scenario.ALL_DARK);
	}

	@Test
	void twoHostOutageIsBoundedOnlyWithQuorumAndAPromotableReplica() {
		assertThat(unbounded(Design.FULL, SHARP, ON)).containsExactly(Scenario.BOTH_LOST, Scenario.ALL_DARK);
		assertThat(unbounded(Design.FULL, SHARP, OFF)).containsExactly(Scenario.ALL_DARK);
		assertThat(unbounded(Design.FULL, SHARP, new Synchronous(true, 2)))
			.as("a second standby also acknowledges commits")
			.containsExactly(Scenario.ALL_DARK);
	}

	@Test
	void pausedReplicaAffectsWritesOnlyWhenSynchronous() {
		assertThat(forecast(Design.SIMPLE, SHARP, ON, Scenario.ETCD_LEADER_PAUSE).expected()).isEqualTo(4);
		assertThat(forecast(Design.SIMPLE, SHARP, OFF, Scenario.ETCD_LEADER_PAUSE).expected()).isZero();
		assertThat(forecast(Design.FULL, SHARP, ON, Scenario.ETCD_LEADER_PAUSE).expected()).isZero();
	}

	/** Debian 12's Patroni renews its leader lock through a different API. */
	@Test
	void anEtcdElectionCanRestartAHealthyLeaderOnDebian13() {
		Forecast pause = forecast(Design.FULL, SHARP, ON, Scenario.ETCD_LEADER_PAUSE);
		assertThat(pause.worst()).isGreaterThan(SHARP.loopWait());
		assertThat(pause.how().english()).contains("Patroni 4.0.7", said("outage.mistaken-restart"));
		assertThat(pause.clientSees().english()).contains(said("outage.sees.mistaken-restart"));
		Shape old = new Shape(Design.FULL, Footprint.FULL_8, ClientAccess.KEEPALIVED, Platform.DEBIAN_12);
		assertThat(Forecasts.of(ClusterFacts.of(old, SHARP, ON, 10, null)))
			.filteredOn((forecast) -> forecast.scenario() == Scenario.ETCD_LEADER_PAUSE)
			.singleElement()
			.satisfies((forecast) -> assertThat(forecast.worst()).isLessThan(1))
			.satisfies((forecast) -> assertThat(forecast.how().english()).doesNotContain("4.0.7"));
	}

	private static List<Scenario> unbounded(Design design, PatroniTimers timers, Synchronous synchronous) {
		return Forecasts.of(ClusterFacts.of(shape(design), timers, synchronous, 10, null))
			.stream()
			.filter(Forecast::unbounded)
			.map(Forecast::scenario)
			.toList();
	}

	@Test
	void etcdOutageIsUnboundedOnlyWithoutFailsafe() {
		Outages without = LabTests.sharp(Design.FULL, SHARP, false);
		assertThat(without.of(Scenario.ETCD_QUORUM_LOSS)).hasValueSatisfying((outage) -> {
			assertThat(outage.unbounded()).isTrue();
			assertThat(outage.how().english()).contains(said("outage.no-failsafe"));
		});
		assertThat(forecast(Design.FULL, SHARP, ON, Scenario.ETCD_QUORUM_LOSS).worst()).isEqualTo(1.5);
	}

	@Test
	void plansAndComparisonsUseTheSameFormulas() {
		for (Design design : Design.values()) {
			assertThat(Forecasts.of(plan(design, Map.of(), "60s")))
				.isEqualTo(Forecasts.of(ClusterFacts.of(shape(design), SHARP, ON, 10, null)));
		}
	}

	@Test
	void dedicatedEtcdHostsShortenTheWorstCase() {
		double own = worst(plan(Design.FULL, Map.of(), "60s"));
		double shared = worst(plan(Design.FULL, Map.of("footprint", "full-5"), "60s"));
		assertThat(shared - own).isEqualTo(3.0);
	}

	@Test
	void longerTtlLengthensEveryLeaderOutage() {
		for (Scenario scenario : List.of(Scenario.LEADER_POWEROFF, Scenario.LEADER_NETSPLIT, Scenario.LEADER_FREEZE)) {
			for (Design design : Design.values()) {
				assertThat(forecast(design, SLOW, ON, scenario).worst())
					.isGreaterThan(forecast(design, SHARP, ON, scenario).worst());
			}
		}
	}

	@Test
	void withoutSynchronousModeAnIsolatedLeaderLosesWrites() {
		assertThat(forecast(Design.SIMPLE, SLOW, OFF, Scenario.LEADER_PEERCUT).how().english()).contains("lost");
		assertThat(forecast(Design.SIMPLE, SLOW, ON, Scenario.LEADER_PEERCUT).clientSees().english())
			.contains(said("outage.sees.unacknowledged"));
	}

	@Test
	void usesTheEnteredLoadBalancerProbeSettings() {
		ClusterPlan plan = plan(Design.SIMPLE, Map.of("entry", "cloud-lb"), "60s");
		assertThat(Forecasts.of(plan)).filteredOn((forecast) -> forecast.scenario() == Scenario.LEADER_POWEROFF)
			.singleElement()
			.extracting(Forecast::how)
			.asString()
			.contains(said("outage.routed.balancer", 2, 5));
		assertThat(Forecasts.of(plan)).noneMatch((forecast) -> forecast.scenario() == Scenario.KEEPALIVED_KILL);
	}

	@ParameterizedTest
	@CsvSource({ "SIMPLE, 20, 5, 5, 45s", "FULL, 20, 5, 5, 45s", "SIMPLE, 30, 10, 10, 60s", "FULL, 30, 10, 10, 60s",
			"SIMPLE, 30, 10, 10, minutes" })
	void doesNotWarnWhenTimersMeetTheRto(Design design, String ttl, String loop, String retry, String rto) {
		assertThat(missed(plan(design, Map.of("ttl", ttl, "loop-wait", loop, "retry-timeout", retry), rto))).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "SIMPLE, 47 s", "FULL, 42 s" })
	void warnsAndShowsTheOutageWhenTimersMissTheRto(Design design, String number) {
		Optional<Finding> shortfall = missed(
				plan(design, Map.of("ttl", "30", "loop-wait", "10", "retry-timeout", "10"), "30s"));
		assertThat(shortfall).hasValueSatisfying((finding) -> {
			assertThat(finding.effect()).isInstanceOf(Effect.Miss.class);
			assertThat(finding.answers()).containsExactly(Map.entry("rto", "30s"));
			assertThat(finding.message().english()).contains(number, "30 s");
			assertThat(finding.because().english()).contains(said("miss.rto.because", 30),
					said("miss.rto.because", ANY, ANY, 8));
			assertThat(finding.change().english()).isNotBlank();
			assertThat(finding.sources()).isNotEmpty();
		});
	}

	@Test
	void longTtlAlsoMissesAOneMinuteRto() {
		assertThat(missed(plan(Design.SIMPLE, Map.of("ttl", "60", "loop-wait", "10", "retry-timeout", "20"), "60s")))
			.isPresent();
	}

	@Test
	void rejectsOutOfOrderNumbers() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new Forecast(Scenario.SWITCHOVER, Design.FULL, 2, 1, 3, false, Message.NONE, List.of(),
					Message.NONE, Message.NONE, "", List.of(), false))
			.withMessageContaining("not in order");
	}

	private static Optional<Finding> missed(ClusterPlan plan) {
		return Shortfalls.of(Assessment.of(plan))
			.stream()
			.filter((one) -> one.rule().equals("rto-not-met"))
			.findFirst();
	}

	private static double worst(ClusterPlan plan) {
		return Forecasts.of(plan)
			.stream()
			.filter((forecast) -> forecast.scenario() == Scenario.LEADER_POWEROFF)
			.findFirst()
			.orElseThrow()
			.worst();
	}

	private static Forecast forecast(Design design, PatroniTimers timers, Synchronous synchronous, Scenario scenario) {
		return Forecasts.of(ClusterFacts.of(shape(design), timers, synchronous, 10, null))
			.stream()
			.filter((forecast) -> forecast.scenario() == scenario)
			.findFirst()
			.orElseThrow();
	}

	public static ClusterPlan plan(Design design, Map<String, String> settings, String rto) {
		var advice = ExampleAdvice.of(design, settings, Map.of("rto", rto));
		return Components.plan(advice, Inventory.example(Shape.of(advice)));
	}

}
