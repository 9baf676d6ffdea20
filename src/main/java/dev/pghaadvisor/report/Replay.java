package dev.pghaadvisor.report;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.Run;
import dev.pghaadvisor.forecast.Scenario;
import dev.pghaadvisor.forecast.evidence.DesignRecording;
import dev.pghaadvisor.forecast.evidence.DesignRecording.Take;
import dev.pghaadvisor.forecast.evidence.DesignTable;
import dev.pghaadvisor.forecast.evidence.RecordedSetup;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.text.Message;
import io.swagger.v3.oas.annotations.media.Schema;

/**
 * A recorded power loss on the leader, without and with HAProxy. Each side shows the run
 * with the median write outage.
 *
 * @param seconds the length of the time axis
 */
public record Replay(int seconds, LocalDate recorded, List<Side> sides) {

	/** The time shown after the slower side writes again. */
	private static final int EPILOGUE = 3;

	/**
	 * @param proxies the hosts that run HAProxy
	 * @param failed the host that loses power
	 */
	@Schema(name = "ReplaySide")
	public record Side(RecordedSetup setup, List<String> proxies, List<String> databases, String failed,
			List<Phase> phases, List<Track> tracks) {

		/** The hosts that can have the VIP. */
		public List<String> entries() {
			return this.proxies.isEmpty() ? this.databases : this.proxies;
		}

		/** An SVG path from the applications to the VIP. */
		public String toVip(Phase phase) {
			return wire(50, entries(), phase.vip());
		}

		/** An SVG path from the VIP's host to the leader. */
		public String toLeader(Phase phase) {
			boolean reaches = !phase.vip().isEmpty() && (!this.proxies.isEmpty() || phase.vip().equals(phase.leader()));
			return reaches ? wire(centre(entries(), phase.vip()), this.databases, phase.leader()) : "";
		}

		private static String wire(int from, List<String> hosts, String to) {
			return hosts.contains(to) ? "M" + from + " 0V5H" + centre(hosts, to) + "V10" : "";
		}

		private static int centre(List<String> hosts, String host) {
			return (100 * hosts.indexOf(host) + 50) / hosts.size();
		}

	}

	/**
	 * Who leads and who has the VIP, until the next phase. Either can be empty.
	 *
	 * @param from seconds since the power loss, which is negative before it
	 */
	public record Phase(double from, String leader, String vip, Message event) {

		public long second() {
			return Math.round(this.from);
		}

	}

	/** One client's bar, and how long it went without a result. */
	public record Track(Message client, ClientLane lane, Message result) {
	}

	/** The recording of the full design that is closest to these hosts. */
	static RecordedSetup nearest(List<ReportView.Machine> machines) {
		return machines.stream().anyMatch((host) -> host.has(Role.HAPROXY) && !host.has(Role.POSTGRESQL))
				? RecordedSetup.OWN_HOSTS : RecordedSetup.SHARED_HOSTS;
	}

	public static Replay of(RecordedSetup full) {
		double longest = Stream.of(RecordedSetup.SIMPLE, full)
			.mapToDouble((setup) -> Math.max(outage(median(setup), Run.TRANSACTION), outage(median(setup), Run.POOL)))
			.max()
			.orElseThrow();
		int seconds = FailureChart.axis(longest + EPILOGUE);
		return new Replay(seconds, full.recording().recorded(),
				List.of(side(RecordedSetup.SIMPLE, seconds), side(full, seconds)));
	}

	private static Take median(RecordedSetup setup) {
		List<Take> takes = setup.takes(Scenario.LEADER_POWEROFF)
			.stream()
			.sorted(Comparator.comparing((take) -> outage(take, Run.TRANSACTION)))
			.toList();
		return takes.get(takes.size() / 2);
	}

	private static double outage(Take take, String client) {
		return take.client(client).orElseThrow().outageSeconds();
	}

	private static Side side(RecordedSetup setup, int seconds) {
		Take take = median(setup);
		return new Side(setup, hosts(setup, Role.HAPROXY), hosts(setup, Role.POSTGRESQL), take.leader(),
				phases(take, seconds),
				DesignTable.CLIENTS.stream().map((name) -> track(name, take.client(name), seconds)).toList());
	}

	private static Track track(String name, Optional<DesignRecording.Client> client, int seconds) {
		return new Track(Message.of("designs.row." + name),
				ClientLane.of(name, client.map(DesignRecording.Client::saw).orElse(""), seconds),
				DesignTable.gap(client.stream().toList()));
	}

	private static List<String> hosts(RecordedSetup setup, Role role) {
		return setup.recording()
			.hosts()
			.entrySet()
			.stream()
			.filter((host) -> host.getValue().contains(role.id()))
			.map((host) -> host.getKey())
			.toList();
	}

	/**
	 * The lab only notices a power loss at its next check, so the failed host is left out
	 * from the fault on.
	 */
	private static List<Phase> phases(Take take, int seconds) {
		String failed = take.leader();
		DesignRecording.Moment before = take.moments().get(0);
		List<Phase> phases = new ArrayList<>(List.of(
				new Phase(before.at(), failed, first(before.vip(), ""), Message.of("replay.event.leads", failed)),
				new Phase(0, "", first(before.vip(), failed), Message.of("replay.event.fails", failed))));
		for (DesignRecording.Moment moment : take.moments()) {
			Phase last = phases.get(phases.size() - 1);
			String leader = first(moment.leaders(), failed);
			String vip = first(moment.vip(), failed);
			if (moment.at() > 0 && moment.at() < seconds && !(leader.equals(last.leader()) && vip.equals(last.vip()))) {
				phases.add(new Phase(moment.at(), leader, vip, event(last, leader, vip)));
			}
		}
		return phases;
	}

	private static Message event(Phase last, String leader, String vip) {
		if (!leader.equals(last.leader())) {
			return leader.isEmpty() ? Message.of("replay.event.no-leader") : Message.of("replay.event.leads", leader);
		}
		return vip.isEmpty() ? Message.of("replay.event.no-vip") : Message.of("replay.event.vip", vip);
	}

	private static String first(List<String> hosts, String except) {
		return hosts.stream().filter((host) -> !host.equals(except)).findFirst().orElse("");
	}

	/** The seconds to label on the axis. */
	public List<Integer> ticks() {
		return IntStream.rangeClosed(0, this.seconds / 10).mapToObj((step) -> step * 10).toList();
	}

}
