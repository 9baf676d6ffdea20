package dev.pghaadvisor.report.view;

import java.util.List;

/**
 * Options to consider before building the cluster.
 *
 * @param notices the rules' suggestions, starting with the one that serves as the verdict
 */
public record Alternatives(List<ReportView.Notice> notices) {

	public Alternatives {
		notices = List.copyOf(notices);
	}

}
