package dev.pghaadvisor.report.reasons;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.text.Message;

/** Owns what a report says on how applications connect. */
record Connecting(ClusterPlan plan) {

	List<Message> sentences() {
		return Stream.of(entry(), acrossSites(), afterSwitch()).filter((one) -> !one.equals(Message.NONE)).toList();
	}

	private Message entry() {
		return Message.of(switch (this.plan.shape().entry()) {
			case KEEPALIVED -> "row.entry.keepalived";
			case CLOUD_LB -> "row.entry.cloud";
			case EXTERNAL_LB -> "row.entry.own-balancer";
			case DIRECT -> "row.entry.direct";
			case MULTI_HOST -> hostList();
		});
	}

	private String hostList() {
		if (drivers("multi-host")) {
			return "row.entry.multi-host";
		}
		return drivers("single-host") ? "row.entry.no-address" : "row.entry.check-drivers";
	}

	private Message acrossSites() {
		boolean spans = this.plan.hosts().stream().map(this.plan::site).distinct().count() > 1;
		return Message.of("row.entry.one-subnet").when(spans && this.plan.shape().entry() == ClientAccess.KEEPALIVED);
	}

	/** Our connection strings list both sides. */
	private Message afterSwitch() {
		return OtherSite.of(this.plan)
			.map((other) -> Message.of(drivers("multi-host") ? "row.entry.both-listed" : "row.entry.other-address"))
			.orElse(Message.NONE);
	}

	private boolean drivers(String option) {
		return this.plan.advice().answers().is("drivers", option);
	}

}
