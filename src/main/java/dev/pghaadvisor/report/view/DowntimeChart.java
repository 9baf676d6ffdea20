package dev.pghaadvisor.report.view;

import java.util.List;

import dev.pghaadvisor.text.Message;

/**
 * "What the machines buy": planned clusters, from the longest yearly downtime to the
 * shortest.
 *
 * @param target where the availability target is on the bars' axis, or empty
 * @param basis what the estimate rests on, and what the mark of the target means
 */
public record DowntimeChart(Message lead, List<Bar> bars, String target, Message basis) {

	public DowntimeChart {
		bars = List.copyOf(bars);
	}

	/**
	 * @param needs its machines, and any staff on call
	 * @param misses the user's requirements that it gives up, or {@link Message#NONE}
	 * @param outage how long writes stop if a server dies for good
	 * @param loss the data that is lost with that server
	 * @param width the bar's share of the axis
	 * @param query the answers that open it, or empty if there is nothing to open
	 */
	public record Bar(Message title, boolean own, Message needs, Message misses, Message outage, Message loss,
			Message downtime, String width, String query) {
	}

}
