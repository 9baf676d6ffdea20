package dev.pghaadvisor.report.drawing;

import java.util.List;
import java.util.stream.IntStream;

import dev.pghaadvisor.forecast.evidence.RecordedFailure;
import dev.pghaadvisor.report.view.ClientLane;
import dev.pghaadvisor.report.view.Replay;
import dev.pghaadvisor.text.Message;

/** Lays out a recorded failure. */
public record ReplayChart(Replay replay) {

	/** The hosts that can have the VIP. */
	public List<String> entries(Replay.Side side) {
		return side.proxies().isEmpty() ? side.databases() : side.proxies();
	}

	/** An SVG path from the applications to the VIP. */
	public String toVip(Replay.Side side, Replay.Phase phase) {
		return wire(50, entries(side), phase.vip());
	}

	/** An SVG path from the VIP's host to the leader. */
	public String toLeader(Replay.Side side, Replay.Phase phase) {
		boolean onFailedHost = phase.from() >= 0 && phase.vip().equals(side.failed());
		boolean forwards = !side.proxies().isEmpty() && !onFailedHost;
		boolean reaches = !phase.vip().isEmpty() && (forwards || phase.vip().equals(phase.leader()));
		return reaches ? wire(centre(entries(side), phase.vip()), side.databases(), phase.leader()) : "";
	}

	private static String wire(int from, List<String> hosts, String to) {
		return hosts.contains(to) ? "M" + from + " 0V5H" + centre(hosts, to) + "V10" : "";
	}

	private static int centre(List<String> hosts, String host) {
		return (100 * hosts.indexOf(host) + 50) / hosts.size();
	}

	/** The seconds to label on the axis. */
	public List<Integer> ticks() {
		return IntStream.rangeClosed(0, this.replay.seconds() / 10).mapToObj((step) -> step * 10).toList();
	}

	public Message describe(ClientLane lane) {
		return LaneBars.describe(lane);
	}

	/** Returns whether the failed host is off, instead of unreachable or hanging. */
	public boolean cutsPower() {
		return RecordedFailure.valueOf(this.replay.failure().name()).cutsPower();
	}

}
