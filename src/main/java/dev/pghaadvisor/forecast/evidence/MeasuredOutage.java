package dev.pghaadvisor.forecast.evidence;

import dev.pghaadvisor.text.Message;

/**
 * The seconds for which new connections couldn't write in the lab, after one kind of
 * failure.
 */
public record MeasuredOutage(double least, double most, RecordedLoad load) {

	public MeasuredOutage {
		Evidence.require(0 <= least && least <= most, "an outage needs at least one run");
	}

	public Message words() {
		if (this.most < 1) {
			return Message.of("outage.under-a-second");
		}
		long from = Math.round(this.least);
		long to = Math.round(this.most);
		return (from == to) ? Message.of("designs.seconds", to) : Message.of("designs.range", from, to);
	}

}
