package dev.pghaadvisor.report.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.evidence.DesignRecording;
import dev.pghaadvisor.forecast.evidence.DesignRecording.Take;
import dev.pghaadvisor.forecast.evidence.DesignTable;
import dev.pghaadvisor.forecast.evidence.RecordedFailure;
import dev.pghaadvisor.forecast.evidence.RecordedSetup;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.report.view.Replay;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.text.Message;

/** Picks the recorded runs that a replay shows, and words their events. */
public final class Replays {

	/** The time shown after the slower side writes again. */
	private static final int EPILOGUE = 3;

	private Replays() {
	}

	/** The recording of the full design that is closest to these hosts. */
	public static RecordedSetup nearest(List<ReportView.Machine> machines) {
		return machines.stream().anyMatch((host) -> host.has(Role.HAPROXY) && !host.has(Role.POSTGRESQL))
				? RecordedSetup.OWN_HOSTS : RecordedSetup.SHARED_HOSTS;
	}

	/**
	 * The leader loses power. Where it can have the VIP, it does, because that is the
	 * worse case.
	 */
	public static Replay of(List<ReportView.Machine> machines) {
		return of(RecordedFailure.POWER_LOSS,
				(nearest(machines) == RecordedSetup.OWN_HOSTS) ? RecordedSetup.OWN_HOSTS : RecordedSetup.VIP_ON_LEADER);
	}

	/**
	 * @param wanted the full design's setup. The VIP is on a replica if the failure
	 * wasn't recorded with that one
	 */
	public static Replay of(RecordedFailure failure, RecordedSetup wanted) {
		RecordedSetup full = setups(failure).contains(wanted) ? wanted : RecordedSetup.SHARED_HOSTS;
		double longest = Stream.of(RecordedSetup.SIMPLE, full)
			.flatMap((setup) -> median(failure, setup).clients().stream())
			.filter((client) -> !client.stillWaiting())
			.mapToDouble(DesignRecording.Client::outageSeconds)
			.max()
			.orElseThrow();
		// A switchover starts with a checkpoint, so its outage begins later.
		double lastChange = Stream.of(RecordedSetup.SIMPLE, full)
			.map((setup) -> median(failure, setup))
			.flatMap((take) -> take.moments()
				.stream()
				.filter((moment) -> take.repaired() == 0 || moment.at() < take.repaired()))
			.mapToDouble(DesignRecording.Moment::at)
			.max()
			.orElse(0);
		int seconds = FailureChart.axis(Math.max(longest, lastChange) + EPILOGUE);
		return new Replay(seconds, full.recording().recorded(),
				List.of(side(failure, RecordedSetup.SIMPLE, seconds), side(failure, full, seconds)),
				Replay.Failure.valueOf(failure.name()));
	}

	/** Keeps the writer and both queries, which show how the designs differ. */
	public static Replay abridged(Replay replay) {
		List<Message> kept = Stream.of(Run.TRANSACTION, DesignRecording.WAITING, DesignRecording.TUNED)
			.map(DesignTable::title)
			.toList();
		return new Replay(replay.seconds(), replay.recorded(), replay.sides()
			.stream()
			.map((side) -> new Replay.Side(side.setup(), side.proxies(), side.databases(), side.failed(), side.phases(),
					side.tracks().stream().filter((track) -> kept.contains(track.client())).toList(), null))
			.toList(), replay.failure());
	}

	/** The setups of the full design that have a recording of a failure. */
	public static List<RecordedSetup> setups(RecordedFailure failure) {
		return Stream.of(RecordedSetup.VIP_ON_LEADER, RecordedSetup.SHARED_HOSTS, RecordedSetup.OWN_HOSTS)
			.filter((setup) -> !failure.takes(setup).isEmpty())
			.toList();
	}

	static Take median(RecordedFailure failure, RecordedSetup setup) {
		List<Take> takes = failure.takes(setup)
			.stream()
			.sorted(Comparator.comparing((take) -> outage(take, Run.TRANSACTION)))
			.toList();
		return takes.get(takes.size() / 2);
	}

	private static double outage(Take take, String client) {
		return take.client(client).orElseThrow().outageSeconds();
	}

	private static Replay.Side side(RecordedFailure failure, RecordedSetup setup, int seconds) {
		Take take = median(failure, setup);
		return new Replay.Side(Replay.Setup.valueOf(setup.name()), hosts(setup, Role.HAPROXY),
				hosts(setup, Role.POSTGRESQL), (failure == RecordedFailure.SWITCHOVER) ? "" : take.failed(),
				phases(failure, take, seconds),
				DesignTable.CLIENTS.stream().map((name) -> track(name, take.client(name), seconds)).toList(),
				conclusion(take));
	}

	private static Message conclusion(Take take) {
		DesignRecording.Client query = take.client(DesignRecording.WAITING).orElseThrow();
		double outage = outage(take, Run.TRANSACTION);
		int readOnly = take.clients().stream().mapToInt(DesignRecording.Client::readOnlyErrors).sum();
		return ((outage < 1) ? Message.of("replay.writes-go-on") : Message.of("replay.writes-stop", Math.round(outage)))
			.then(Message.of(query.stillWaiting() ? "replay.stranded" : "replay.not-stranded"))
			.then((readOnly > 0) ? Message.of("replay.read-only-time", DesignTable.readOnly(take.clients()))
					: Message.NONE);
	}

	private static Replay.Track track(String name, Optional<DesignRecording.Client> client, int seconds) {
		return new Replay.Track(DesignTable.title(name),
				LaneBars.of(name, client.map(DesignRecording.Client::saw).orElse(""), seconds),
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
	 * The lab only notices a failure at its next check, so the failed host is left out
	 * from the fault on.
	 */
	private static List<Replay.Phase> phases(RecordedFailure failure, Take take, int seconds) {
		String failed = take.failed();
		String off = failure.cutsPower() ? failed : "";
		DesignRecording.Moment before = take.moments().get(0);
		List<Replay.Phase> phases = new ArrayList<>(List.of(
				new Replay.Phase(before.at(), take.leader(), first(before.vip(), ""),
						Message.of("replay.event.leads", take.leader())),
				new Replay.Phase(0, first(before.leaders(), failed), first(before.vip(), off),
						Message.of("replay.event." + failure.id(), failed))));
		for (DesignRecording.Moment moment : take.moments()) {
			Replay.Phase last = phases.getLast();
			String leader = first(moment.leaders(), failed);
			// A host that is cut off keeps the VIP for a while, but clients follow the
			// newer announcement.
			String vip = first(moment.vip(), (moment.vip().size() > 1) ? failed : off);
			if (moment.at() > 0 && moment.at() < seconds && !(leader.equals(last.leader()) && vip.equals(last.vip()))) {
				phases.add(new Replay.Phase(moment.at(), leader, vip, event(last, leader, vip)));
			}
		}
		return phases;
	}

	private static Message event(Replay.Phase last, String leader, String vip) {
		if (!leader.equals(last.leader())) {
			return leader.isEmpty() ? Message.of("replay.event.no-leader") : Message.of("replay.event.leads", leader);
		}
		return vip.isEmpty() ? Message.of("replay.event.no-vip") : Message.of("replay.event.vip", vip);
	}

	private static String first(List<String> hosts, String except) {
		return hosts.stream().filter((host) -> !host.equals(except)).findFirst().orElse("");
	}

}
