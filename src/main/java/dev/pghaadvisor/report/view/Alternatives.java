package dev.pghaadvisor.report.view;

import java.util.List;

/**
 * Options to consider before building the cluster.
 *
 * @param notices the rules' suggestions, starting with the one that serves as the verdict
 * @param setups setups without automatic failover, compared with a cluster (often empty)
 */
public record Alternatives(List<ReportView.Notice> notices, List<Setup> setups) {

	public Alternatives {
		notices = List.copyOf(notices);
		setups = List.copyOf(setups);
	}

	/**
	 * A setup, with its downtime after a host failure and its data loss after a disk
	 * failure.
	 */
	public record Setup(String name, int machines, int services, String outage, String loss) {
	}

}
