package dev.pghaadvisor.report.view;

import java.util.List;

import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/**
 * The estimated downtime in a year, with its causes.
 *
 * @param verdict compares the estimate with the target
 */
public record Budget(Message verdict, Decimal percent, List<Assumed> terms) {

	/** An assumption behind the downtime estimate. */
	public record Assumed(Message event, Decimal perYear, Message each, Message inYear) {
	}

}
