package dev.pghaadvisor.forecast;

import dev.pghaadvisor.forecast.evidence.Evidence;

/**
 * What one kind of client is expected to meet from the fault on: computed, not measured.
 *
 * @param client as the lab calls it, see {@link Evidence.Run#client()}, or
 * {@link #SESSION}
 * @param lane in the expected case
 */
public record ExpectedLane(String client, Lane lane) {

	/** One that keeps its connection; the lab has no such client without a pool. */
	public static final String SESSION = "session";

}
