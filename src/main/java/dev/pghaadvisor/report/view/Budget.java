package dev.pghaadvisor.report.view;

import java.util.List;

/**
 * Yearly downtime in seconds: the allowed budget and the estimate.
 */
public record Budget(String target, double allowedSeconds, double machineSeconds, double peopleSeconds, String percent,
		boolean fits, List<Assumed> terms) {

	/** An assumption behind the downtime estimate. */
	public record Assumed(String event, double perYear, double seconds, boolean people) {

	}

}
