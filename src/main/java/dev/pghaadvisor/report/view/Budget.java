package dev.pghaadvisor.report.view;

import java.util.List;

import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/**
 * Yearly downtime in seconds: the allowed budget and the estimate.
 */
public record Budget(Decimal target, double allowedSeconds, double machineSeconds, double peopleSeconds,
		Decimal percent, boolean fits, List<Assumed> terms) {

	/** An assumption behind the downtime estimate. */
	public record Assumed(Message event, double perYear, double seconds, boolean people) {

	}

}
