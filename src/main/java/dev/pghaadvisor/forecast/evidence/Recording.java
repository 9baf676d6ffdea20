package dev.pghaadvisor.forecast.evidence;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.forecast.Scenario;
import dev.pghaadvisor.plan.shape.Shape;

/**
 * A file of evidence with all that forecasts say of it: its ranges and words are the same
 * for whoever asks.
 */
final class Recording {

	private final Evidence evidence;

	private final Shape shape;

	private final String table;

	private final Map<Scenario, Said> drills = new EnumMap<>(Scenario.class);

	/**
	 * What is said of one drill.
	 *
	 * @param measured of exactly such a cluster
	 * @param broken what did not hold, for the end of that sentence
	 * @param nearest of one with other settings
	 */
	private record Said(String measured, String broken, String nearest, List<Evidence.Run> runs) {

	}

	Recording(String file, Evidence evidence) {
		this.evidence = evidence;
		this.shape = evidence.shape();
		this.table = EvidenceTable.name(file);
		Timers timers = evidence.timers();
		// The lab has no cloud load balancer.
		String played = timers.played()
				? "not proven with the load balancer itself; with an HAProxy that simulates " + timers.probes() + ": "
				: "";
		for (Evidence.Drill drill : evidence.drills()) {
			DrillSummary summary = new DrillSummary(drill);
			this.drills.put(summary.scenario(),
					new Said(
							played + "measured " + summary.words() + " on " + this.shape.platform().title() + ", "
									+ evidence.recorded() + evidence.transport(),
							summary.brokenWords(),
							Forecast.NOT_PROVEN + "; nearest: " + timers.words() + ": " + played + summary.words(),
							drill.runs()));
		}
	}

	Evidence evidence() {
		return this.evidence;
	}

	Shape shape() {
		return this.shape;
	}

	/** A forecast of exactly such a cluster with what was measured, if that was. */
	Optional<Forecast> measured(Forecast forecast, boolean earlierFiles) {
		return Optional.ofNullable(this.drills.get(forecast.scenario()))
			.map((said) -> forecast.withEvidence(
					said.measured() + (earlierFiles ? ", " + Measurements.EARLIER_FILES : "") + said.broken(),
					this.table, said.runs()));
	}

	/** A forecast for other settings with what was measured of these, if that was. */
	Optional<Forecast> nearest(Forecast forecast) {
		return Optional.ofNullable(this.drills.get(forecast.scenario()))
			.map((said) -> forecast.withEvidence(said.nearest(), this.table, List.of()));
	}

}
