package dev.pghaadvisor.forecast.availability;

import java.util.EnumMap;
import java.util.Map;

import dev.pghaadvisor.forecast.outage.ForecastsTests;
import dev.pghaadvisor.forecast.survival.ServerLoss;
import dev.pghaadvisor.plan.Restore;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for {@link Assumptions}. */
class AssumptionsTests {

	private static final Assumptions USUAL = of(Footprint.FULL_3);

	@ParameterizedTest
	@EnumSource(Event.class)
	void everyEventExplainsItsEstimate(Event event) {
		assertThat(event.because(ForecastsTests.shape(Design.SIMPLE)).english()).startsWith("Estimate: ").endsWith(".");
		assertThat(event.id()).matches("[a-z-]+");
		assertThat(USUAL.perYear(event)).isPositive();
		assertThat(USUAL.minutes(event) > 0).isEqualTo(event.people());
	}

	/**
	 * Office hours leave four 16-hour nights and a 64-hour weekend uncovered (see
	 * {@link Team}).
	 */
	@Test
	void officeHoursAddMoreThanHalfADay() {
		assertThat(Team.values()).extracting(Team::waitMinutes).containsExactly(3 * 24 * 60L, 914L, 30L, 0L);
	}

	@Test
	void twoHostOutagesAreRarerWithDedicatedEtcdHosts() {
		assertThat(USUAL.perYear(Event.TWO_HOSTS)).isEqualTo(0.05);
		assertThat(of(Footprint.FULL_5).perYear(Event.TWO_HOSTS)).isEqualTo(0.05);
		assertThat(of(Footprint.FULL_8).perYear(Event.TWO_HOSTS)).isEqualTo(0.01);
	}

	@ParameterizedTest
	@ValueSource(doubles = { -1, -0.001, 366.001, Double.NaN, Double.POSITIVE_INFINITY })
	void rejectsOutOfRangeFrequencies(double perYear) {
		Map<Event, Double> changed = new EnumMap<>(USUAL.perYear());
		changed.put(Event.CRASH, perYear);
		assertThatIllegalArgumentException().isThrownBy(() -> new Assumptions(changed, USUAL.minutes()))
			.withMessageContaining("crash")
			.withMessageContaining("between 0 and 366");
	}

	@ParameterizedTest
	@ValueSource(doubles = { -1, 10_081, Double.NaN })
	void rejectsOutOfRangeDurations(double minutes) {
		Map<Event, Double> changed = new EnumMap<>(USUAL.minutes());
		changed.put(Event.MISTAKE, minutes);
		assertThatIllegalArgumentException().isThrownBy(() -> new Assumptions(USUAL.perYear(), changed))
			.withMessageContaining("between 0 and 10080");
	}

	@Test
	void acceptsBoundaryValues() {
		Map<Event, Double> perYear = new EnumMap<>(USUAL.perYear());
		perYear.put(Event.CRASH, 0.0);
		perYear.put(Event.SWITCHOVER, 366.0);
		assertThat(new Assumptions(perYear, USUAL.minutes()).perYear(Event.CRASH)).isZero();
	}

	@Test
	void rejectsMissingAndExtraNumbers() {
		Map<Event, Double> lacking = new EnumMap<>(USUAL.perYear());
		lacking.remove(Event.CRASH);
		assertThatIllegalArgumentException().isThrownBy(() -> new Assumptions(lacking, USUAL.minutes()))
			.withMessage("crash is missing a value");
		Map<Event, Double> more = new EnumMap<>(USUAL.minutes());
		more.put(Event.CRASH, 1.0);
		assertThatIllegalArgumentException().isThrownBy(() -> new Assumptions(USUAL.perYear(), more))
			.withMessage("crash has too many values");
	}

	private static Assumptions of(Footprint footprint) {
		Shape shape = new Shape(Design.FULL, footprint, ClientAccess.KEEPALIVED, Platform.DEBIAN_13);
		Safeguards safeguards = new Safeguards(ServerLoss.UNARCHIVED_WAL, true, new Restore(500, 1000, 1), true,
				Safeguards.Takeover.NONE);
		return Assumptions.usual(new Circumstances(shape, Team.DBA_ON_CALL, FailureDomains.UNKNOWN, safeguards));
	}

}
