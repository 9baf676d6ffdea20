package dev.pghaadvisor.report.view;

import java.util.List;

import dev.pghaadvisor.text.Message;

/**
 * A predicted outage, in seconds.
 *
 * @param runs the runs measured with exactly these settings
 * @param lanes expected client timelines
 * @param figures the times that are shown
 * @param waitsForRewind whether an unbounded outage ends without a repair
 */
public record OutageView(String scenario, Message title, double best, double expected, double worst, boolean unbounded,
		Message clientSees, Message how, Message evidence, String recording, List<Run> runs, List<Expected> lanes,
		Figures figures, boolean waitsForRewind) {

	public OutageView {
		runs = List.copyOf(runs);
		lanes = List.copyOf(lanes);
	}

	/**
	 * The times as every page states them.
	 *
	 * @param boundSeconds the longest outage for any client, including pools
	 * @param range from the best case to the bound
	 * @param measured what new connections saw in the lab with these settings, or empty
	 */
	public record Figures(double boundSeconds, Message usually, Message atMost, Message range) {
	}

	/**
	 * The result for one client in one run of a drill.
	 *
	 * @param client pool, transaction or reader
	 * @param seconds the time without a successful request
	 * @param lostWrites the number of committed transactions that were missing afterwards
	 * @param saw the client's timeline, or empty if it wasn't recorded
	 */
	public record Run(String client, double seconds, int lostWrites, String saw) {

	}

	/**
	 * Forecast of what one kind of client sees.
	 *
	 * @param client session, transaction, pool or reader
	 * @param meets the client's timeline, in the format of {@link Run#saw()}
	 */
	public record Expected(String client, String meets) {

	}

}
