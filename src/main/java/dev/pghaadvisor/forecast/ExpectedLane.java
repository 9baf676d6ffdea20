package dev.pghaadvisor.forecast;

import dev.pghaadvisor.forecast.evidence.Evidence;

/**
 * Forecast timeline of one kind of client, starting at the fault.
 *
 * @param client the lab's name for the client ({@link Evidence.Run#client()}), or
 * {@link #SESSION}
 * @param lane in the expected case
 */
public record ExpectedLane(String client, Lane lane) {

	/** A client that keeps its connection. The lab tests this only with a pool. */
	public static final String SESSION = "session";

}
