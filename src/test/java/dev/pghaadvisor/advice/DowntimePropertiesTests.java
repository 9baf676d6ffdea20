package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.Event;
import dev.pghaadvisor.forecast.availability.Safeguards;
import dev.pghaadvisor.forecast.availability.TypedAssumptions;
import dev.pghaadvisor.forecast.survival.Survival;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The yearly estimate follows from the answers, for any cluster. */
@Exhaustive
class DowntimePropertiesTests {

	private static final int CASES = Sweep.cases(40, 400);

	@ParameterizedTest
	@CsvSource({ "team, none, generalist", "team, generalist, pager", "team, pager, dba-on-call",
			"monitoring, none, prometheus", "backups, none, own", "backups, none, host", "backups, none, s3" })
	void aSafeguardLowersTheEstimate(String question, String without, String with) {
		assertThat(steps(question, without, with)).filteredOn((step) -> step.saved() <= 0).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "one, two", "one, distant", "one, three", "one, two-and-witness", "two, three",
			"two, two-and-witness" })
	void aFurtherSiteLowersTheEstimateIfItCanTakeOver(String fewer, String more) {
		assertThat(steps("sites", fewer, more)).filteredOn((step) -> step.savedBeyondFailovers() < 0
				|| step.savedBeyondFailovers() == 0 && takeover(step.after()).compareTo(takeover(step.before())) > 0)
			.isEmpty();
	}

	@Test
	void withBackupsALargerDatabaseRaisesTheEstimate() {
		List<Step> steps = seeded().map((answers) -> changed(answers, "backups", "host"))
			.map((answers) -> new Step(answers, assess(answers, Map.of("databaseSizeGb", 4000)),
					assess(answers, Map.of("databaseSizeGb", 2000))))
			.filter(Step::isPlanned)
			.toList();
		assertThat(steps).isNotEmpty().filteredOn((step) -> step.saved() <= 0).isEmpty();
	}

	private static List<Step> steps(String question, String before, String after) {
		List<Step> steps = seeded()
			.map((answers) -> new Step(answers, assess(changed(answers, question, before), Map.of()),
					assess(changed(answers, question, after), Map.of())))
			.filter(Step::isPlanned)
			.filter(Step::keepsKindOfFailover)
			.toList();
		assertThat(steps).hasSizeGreaterThan(CASES / 2);
		return steps;
	}

	private static Stream<Map<String, String>> seeded() {
		Random random = SeededAnswers.random(20270109);
		return Stream.generate(() -> SeededAnswers.next(random)).limit(CASES);
	}

	private static Map<String, String> changed(Map<String, String> answers, String question, String option) {
		Map<String, String> changed = new TreeMap<>(answers);
		changed.put(question, option);
		return changed;
	}

	private static Assessment assess(Map<String, String> answers, Map<String, ?> inventory) {
		return Recommendations.ADVISOR.evaluate(answers, inventory).assessment();
	}

	private static Safeguards.Takeover takeover(Assessment cluster) {
		return Safeguards.of(cluster.plan(), cluster.survival()).takeover();
	}

	private record Step(Map<String, String> answers, Assessment before, Assessment after) {

		boolean isPlanned() {
			return this.before != null && this.after != null;
		}

		/**
		 * With two hosts, a second site takes the witness away, and a backup host becomes
		 * one. Strict mode can also lack the replicas for a layout. The report then names
		 * what no longer fails over.
		 */
		boolean keepsKindOfFailover() {
			if (this.before.shape().single() || this.after.shape().single()) {
				return this.before.shape().single() == this.after.shape().single();
			}
			Survival survival = this.after.survival();
			return !survival.spansSites() || survival.fatalSites().isEmpty();
		}

		/** Several sites get slower timers, which adds seconds to each failover. */
		double savedBeyondFailovers() {
			TypedAssumptions none = new TypedAssumptions(
					Map.of(Event.LEADER_LOST, 0.0, Event.CRASH, 0.0, Event.SWITCHOVER, 0.0), Map.of());
			boolean bounded = !this.after.outage().lost().unbounded() && !this.before.outage().lost().unbounded();
			return bounded ? new Step(this.answers, this.before.assuming(none), this.after.assuming(none)).saved()
					: saved();
		}

		double saved() {
			return this.before.availability().downtime().exactMinutes()
					- this.after.availability().downtime().exactMinutes();
		}

		@Override
		public String toString() {
			return "%s to %s saves %.1f min for %s%n".formatted(this.before.shape().id(), this.after.shape().id(),
					saved(), this.answers);
		}

	}

}
