package dev.pghaadvisor.forecast;

import java.util.List;

import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.EvidenceTable;
import dev.pghaadvisor.rules.Design;

/**
 * Computed write outage of a scenario.
 *
 * @param scenario the failure
 * @param design the design
 * @param best seconds in the best case
 * @param expected seconds on average
 * @param worst seconds at most, without WAL replay
 * @param unbounded whether a manual repair is needed, in which case all times count from
 * the repair
 * @param clientSees the effect on each kind of client
 * @param lanes that effect over time, in the expected case
 * @param how the formula in words
 * @param evidence whether these settings were measured
 * @param recording name of the {@link EvidenceTable} with the measurements, or empty if
 * there are none
 * @param runs lab runs with exactly these settings, if any
 */
public record Forecast(Scenario scenario, Design design, double best, double expected, double worst, boolean unbounded,
		String clientSees, List<ExpectedLane> lanes, String how, String evidence, String recording,
		List<Evidence.Run> runs) {

	/** Label of a forecast that the lab has not measured. */
	public static final String NOT_PROVEN = "not proven for these settings";

	/**
	 * @throws IllegalArgumentException if the numbers are not in order
	 */
	public Forecast {
		runs = List.copyOf(runs);
		if (best < 0 || best > expected || expected > worst) {
			throw new IllegalArgumentException(
					scenario.id() + ": " + best + ", " + expected + ", " + worst + " are not in order");
		}
	}

	public Forecast withEvidence(String other, String recording, List<Evidence.Run> runs) {
		return new Forecast(this.scenario, this.design, this.best, this.expected, this.worst, this.unbounded,
				this.clientSees, this.lanes, this.how, other, recording, runs);
	}

}
