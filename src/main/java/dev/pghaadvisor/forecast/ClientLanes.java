package dev.pghaadvisor.forecast;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import dev.pghaadvisor.forecast.Lane.Stretch;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.rules.Design;

/**
 * Draws what {@link ClientView} says in words: how each kind of client gets through the
 * expected outage. Clients have timeouts of a few seconds; who has none hangs longer.
 */
final class ClientLanes {

	/** Seconds after which nothing changes any more, far beyond any axis. */
	private static final double FOR_GOOD = 99_999;

	/** Seconds until HAProxy's checks mark a silent server down and cut its sessions. */
	private static final double MARKED_DOWN = 5;

	/** Seconds in which a leader that was fenced still answers, and only reads. */
	private static final double STILL_READS = 2;

	/** Less than this nobody notices. */
	private static final double NOTICED = 0.5;

	/** Nothing answers for the leader, not even its system. */
	private static final Set<Scenario> SILENT = EnumSet.of(Scenario.LEADER_POWEROFF, Scenario.LEADER_NETSPLIT,
			Scenario.LEADER_FREEZE, Scenario.LEADER_VMPAUSE, Scenario.SITE_CUT, Scenario.BOTH_LOST, Scenario.ALL_DARK,
			Scenario.FAILOVER_AGAIN, Scenario.RESTART_ALL);

	/** PostgreSQL ends and its system stays: only HAProxy lets new connections wait. */
	private static final Set<Scenario> HANDED_OVER = EnumSet.of(Scenario.POSTGRES_CRASH, Scenario.SWITCHOVER);

	/** Errors come at once. */
	private static final Set<Scenario> REFUSED = EnumSet.of(Scenario.LEADER_PEERCUT, Scenario.PATRONI_KILL,
			Scenario.HAPROXY_KILL, Scenario.DISK_FULL);

	/** Nobody reads either. */
	private static final Set<Scenario> NO_ENTRY_POINT = EnumSet.of(Scenario.RESTART_ALL, Scenario.ALL_DARK,
			Scenario.HAPROXY_KILL, Scenario.LB_POWEROFF, Scenario.KEEPALIVED_KILL);

	/** A replica is away, with whoever reads from it. */
	private static final Set<Scenario> WITH_A_REPLICA = EnumSet.of(Scenario.REPLICA_POWEROFF, Scenario.REPLICA_REBUILD,
			Scenario.ETCD_LEADER_PAUSE);

	private final Scenario scenario;

	private final boolean full;

	private final boolean synchronous;

	private final double outage;

	private final double fenced;

	private ClientLanes(Scenario scenario, boolean full, boolean synchronous, double outage, double fenced) {
		this.scenario = scenario;
		this.full = full;
		this.synchronous = synchronous;
		this.outage = outage;
		this.fenced = fenced;
	}

	/**
	 * One lane for each kind of client that the design serves.
	 * @param expected seconds without writes; what people have to repair has no end
	 * @param fenced seconds until a leader without its cluster stops writing
	 */
	static List<ExpectedLane> of(Scenario scenario, Design design, boolean synchronous, boolean unbounded,
			double expected, double fenced) {
		ClientLanes lanes = new ClientLanes(scenario, design == Design.FULL, synchronous,
				unbounded ? FOR_GOOD - 1 : expected, fenced);
		List<ExpectedLane> all = new ArrayList<>();
		all.add(new ExpectedLane(ExpectedLane.SESSION, lanes.writer(lanes.open(), 0)));
		all.add(new ExpectedLane(Evidence.Run.TRANSACTION, lanes.writer(lanes.fresh(), 0)));
		all.add(new ExpectedLane(Evidence.Run.POOL, lanes.writer(lanes.fresh(), Forecasts.POOL_WAIT / 2)));
		if (lanes.full) {
			all.add(new ExpectedLane(Evidence.Run.READER, lanes.reader()));
		}
		return List.copyOf(all);
	}

	/** A pool waits after errors, so it comes back later than the way in. */
	private Lane writer(ClientState mostly, double later) {
		if (this.outage < NOTICED) {
			return Lane.of(List.of(new Stretch(ClientState.WORKS, FOR_GOOD)));
		}
		// Without a standby that confirms, writes go on until the leader is fenced, and
		// the
		// outage begins then.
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
		if (stretches.isEmpty() || stretches.get(stretches.size() - 1).until() < end) {
			stretches.add(new Stretch(mostly, end));
		}
		stretches.add(new Stretch(ClientState.WORKS, FOR_GOOD));
		return Lane.of(stretches);
	}

	/** What a session that is open meets for most of the time. */
	private ClientState open() {
		return HANDED_OVER.contains(this.scenario) ? ClientState.FAILS : fresh();
	}

	/** What a new connection meets for most of the time. */
	private ClientState fresh() {
		if (this.scenario == Scenario.ETCD_QUORUM_LOSS) {
			return ClientState.READ_ONLY;
		}
		boolean refused = SILENT.contains(this.scenario) ? this.full
				: HANDED_OVER.contains(this.scenario) ? !this.full : REFUSED.contains(this.scenario);
		return refused ? ClientState.FAILS : ClientState.HANGS;
	}

	/** Readers lose what they are connected to, and find another replica. */
	private Lane reader() {
		boolean noEntryPoint = NO_ENTRY_POINT.contains(this.scenario);
		ClientState first = !(noEntryPoint || WITH_A_REPLICA.contains(this.scenario)) ? ClientState.WORKS
				: (this.scenario == Scenario.HAPROXY_KILL) ? ClientState.FAILS : ClientState.HANGS;
		return Lane.of(List.of(new Stretch(first, noEntryPoint ? Math.max(this.outage, NOTICED) : MARKED_DOWN),
				new Stretch(ClientState.WORKS, FOR_GOOD)));
	}

}
