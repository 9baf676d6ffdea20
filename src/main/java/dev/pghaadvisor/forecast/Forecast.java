package dev.pghaadvisor.forecast;

import java.util.List;

import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.EvidenceTable;
import dev.pghaadvisor.rules.Design;

/**
 * How long writes are interrupted by a scenario, computed, not measured.
 *
 * @param scenario what happens
 * @param design to which design
 * @param best seconds if everything falls in place
 * @param expected seconds on average
 * @param worst seconds at most, WAL replay apart; if unbounded, all three numbers are
 * what the cluster takes once people have repaired the cause
 * @param unbounded whether it lasts until people act
 * @param words what people read of it
 * @param evidence whether these settings were measured
 * @param recording the name of the {@link EvidenceTable} with it; empty without one
 * @param runs what clients met in the lab with exactly these settings; empty if nobody
 * tried
 */
public record Forecast(Scenario scenario, Design design, double best, double expected, double worst, boolean unbounded,
		Words words, String evidence, String recording, List<Evidence.Run> runs) {

	/** What is said of a forecast that the lab has not measured. */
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
				this.words, other, recording, runs);
	}

	/** What each kind of client sees. */
	public String clientSees() {
		return this.words.clientSees();
	}

	/** The same from one moment to the next, in the expected case. */
	public List<ExpectedLane> lanes() {
		return this.words.lanes();
	}

	/** The formula in words. */
	public String how() {
		return this.words.how();
	}

}
