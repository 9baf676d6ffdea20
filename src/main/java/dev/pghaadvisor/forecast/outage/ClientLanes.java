package dev.pghaadvisor.forecast.outage;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import dev.pghaadvisor.forecast.client.ClientState;
import dev.pghaadvisor.forecast.client.ExpectedLane;
import dev.pghaadvisor.forecast.client.Lane;
import dev.pghaadvisor.forecast.client.Lane.Stretch;
import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.rules.Design;

/**
 * Builds the expected outage timeline for each kind of client, matching the descriptions
 * in {@link ClientView}. Assumes client timeouts of a few seconds. Clients without
 * timeouts hang longer.
 */
record ClientLanes(Scenario scenario, boolean full, boolean synchronous, double outage, double fenced) {

	/** A duration that is longer than any chart and represents "forever". */
	private static final double FOR_GOOD = 99_999;

	/**
	 * Seconds until HAProxy's health checks mark an unresponsive server down and close
	 * its sessions.
	 */
	private static final double MARKED_DOWN = 5;

	/** Seconds during which a fenced leader still serves reads. */
	private static final double STILL_READS = 2;

	/** The shortest outage that clients notice, in seconds. */
	private static final double NOTICED = 0.5;

	/** Scenarios in which the leader's host does not respond at all. */
	private static final Set<Scenario> SILENT = EnumSet.of(Scenario.LEADER_POWEROFF, Scenario.LEADER_NETSPLIT,
			Scenario.LEADER_FREEZE, Scenario.LEADER_VMPAUSE, Scenario.SITE_CUT, Scenario.BOTH_LOST, Scenario.ALL_DARK,
			Scenario.FAILOVER_AGAIN, Scenario.RESTART_ALL);

	/**
	 * Scenarios in which PostgreSQL stops but its host stays up. New connections are
	 * queued only if HAProxy is used.
	 */
	private static final Set<Scenario> SWITCHED_OVER = EnumSet.of(Scenario.POSTGRES_CRASH, Scenario.SWITCHOVER);

	/** Scenarios in which connections fail immediately. */
	private static final Set<Scenario> REFUSED = EnumSet.of(Scenario.LEADER_PEERCUT, Scenario.PATRONI_KILL,
			Scenario.HAPROXY_KILL, Scenario.DISK_FULL);

	/** Scenarios in which both reads and writes fail. */
	private static final Set<Scenario> NO_ENTRY_POINT = EnumSet.of(Scenario.RESTART_ALL, Scenario.ALL_DARK,
			Scenario.HAPROXY_KILL, Scenario.LB_POWEROFF, Scenario.KEEPALIVED_KILL);

	/** Scenarios in which a replica fails and its readers are affected. */
	private static final Set<Scenario> WITH_A_REPLICA = EnumSet.of(Scenario.REPLICA_POWEROFF, Scenario.REPLICA_REBUILD,
			Scenario.ETCD_LEADER_PAUSE);

	/**
	 * Returns one timeline for each kind of client that the design serves.
	 * @param expected seconds without writes, or unlimited if the failure needs a manual
	 * repair
	 * @param fenced seconds until an isolated leader stops accepting writes
	 */
	static List<ExpectedLane> of(Scenario scenario, Design design, boolean synchronous, boolean unbounded,
			double expected, double fenced) {
		ClientLanes lanes = new ClientLanes(scenario, design == Design.FULL, synchronous,
				unbounded ? FOR_GOOD - 1 : expected, fenced);
		List<ExpectedLane> all = new ArrayList<>();
		all.add(new ExpectedLane(ExpectedLane.SESSION, lanes.writer(lanes.open(), 0)));
		all.add(new ExpectedLane(Run.TRANSACTION, lanes.writer(lanes.fresh(), 0)));
		all.add(new ExpectedLane(Run.POOL, lanes.writer(lanes.fresh(), Forecasts.POOL_WAIT / 2)));
		if (lanes.full) {
			all.add(new ExpectedLane(Run.READER, lanes.reader()));
		}
		return List.copyOf(all);
	}

	/**
	 * Builds the timeline of a writing client. {@code later} is the connection pool's
	 * backoff time after errors, in seconds.
	 */
	private Lane writer(ClientState mostly, double later) {
		if (this.outage < NOTICED) {
			return Lane.of(List.of(new Stretch(ClientState.WORKS, FOR_GOOD)));
		}
		// Without a synchronous standby, the outage only begins when the leader is
		// fenced.
		boolean lost = this.scenario == Scenario.LEADER_PEERCUT && !this.synchronous;
		double end = Math.min(FOR_GOOD - 1, this.outage + later + (lost ? this.fenced : 0));
		List<Stretch> stretches = new ArrayList<>();
		if (this.scenario == Scenario.LEADER_PEERCUT) {
			stretches.add(new Stretch(lost ? ClientState.LOST : ClientState.HANGS, this.fenced));
			stretches.add(new Stretch(ClientState.READ_ONLY, this.fenced + STILL_READS));
		}
		else if (this.full && SILENT.contains(this.scenario)) {
			stretches.add(new Stretch(ClientState.HANGS, Math.min(end, MARKED_DOWN)));
		}
		if (stretches.isEmpty() || stretches.getLast().until() < end) {
			stretches.add(new Stretch(mostly, end));
		}
		stretches.add(new Stretch(ClientState.WORKS, FOR_GOOD));
		return Lane.of(stretches);
	}

	/** State of an open session during most of the outage. */
	private ClientState open() {
		return SWITCHED_OVER.contains(this.scenario) ? ClientState.FAILS : fresh();
	}

	/** State of a new connection during most of the outage. */
	private ClientState fresh() {
		if (this.scenario == Scenario.ETCD_QUORUM_LOSS) {
			return ClientState.READ_ONLY;
		}
		boolean refused = SILENT.contains(this.scenario) ? this.full
				: SWITCHED_OVER.contains(this.scenario) ? !this.full : REFUSED.contains(this.scenario);
		return refused ? ClientState.FAILS : ClientState.HANGS;
	}

	/** Readers lose their connection and switch to another replica. */
	private Lane reader() {
		boolean noEntryPoint = NO_ENTRY_POINT.contains(this.scenario);
		ClientState first = !(noEntryPoint || WITH_A_REPLICA.contains(this.scenario)) ? ClientState.WORKS
				: (this.scenario == Scenario.HAPROXY_KILL) ? ClientState.FAILS : ClientState.HANGS;
		return Lane.of(List.of(new Stretch(first, noEntryPoint ? Math.max(this.outage, NOTICED) : MARKED_DOWN),
				new Stretch(ClientState.WORKS, FOR_GOOD)));
	}

}
