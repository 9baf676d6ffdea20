package dev.pghaadvisor.report;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * A forecast outage in seconds. The API schema keeps its released name.
 *
 * @param runs what was measured with exactly these settings. Reports up to schema 3 have
 * none
 * @param lanes expected client timelines. Reports up to schema 4 have none
 */
@Schema(name = "Span")
public record Outage(String scenario, String title, double best, double expected, double worst, boolean unbounded,
		String clientSees, String how, String evidence, String recording, List<Run> runs, List<Expected> lanes) {

	/** Fills in the fields that older stored reports lack. */
	public Outage {
		recording = ReportView.orEmpty(recording);
		runs = ReportView.orEmpty(runs);
		lanes = ReportView.orEmpty(lanes);
	}

	/**
	 * One client in one run of a drill.
	 *
	 * @param client pool, transaction or reader
	 * @param seconds without a success
	 * @param lostWrites committed, but missing afterwards
	 * @param saw its timeline, or empty if it wasn't recorded
	 */
	public record Run(String client, double seconds, int lostWrites, String saw) {

	}

	/**
	 * Forecast of what one kind of client sees.
	 *
	 * @param client session, transaction, pool or reader
	 * @param meets its timeline, in the format of {@link Run#saw()}
	 */
	public record Expected(String client, String meets) {

	}

}
