package dev.pghaadvisor.forecast;

import java.util.Optional;

import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Platform.EtcdApi;
import dev.pghaadvisor.plan.shape.Shape;

import static dev.pghaadvisor.forecast.Outage.bounded;
import static dev.pghaadvisor.forecast.Outage.seconds;

/**
 * Puts the steps of each scenario together.
 *
 * @param steps the steps
 * @param synchronous whether commits wait for standbys
 * @param failsafe Patroni's {@code failsafe_mode}
 * @param shape the cluster's hosts
 */
record Outages(FailoverSteps steps, Synchronous synchronous, boolean failsafe, Shape shape) {

	/**
	 * Seconds that a leader waits for silent peers. It asks them all in parallel, twice,
	 * with a 2 s timeout (Patroni, ha.py, call_failsafe_member).
	 */
	private static final double SILENT_PEERS = 4;

	private static final String LIKE_A_LOST_HOST = "The rest is the same as when the leader's host fails.";

	/** Seconds that etcd's host is paused for. */
	private static final double PAUSE = 4;

	/** Seconds that a link loses packets for. */
	private static final double LOSSY = 60;

	/** The outage of a scenario, or empty if the design has no such part. */
	Optional<Outage> of(Scenario scenario) {
		return Optional.ofNullable(switch (scenario) {
			case POSTGRES_CRASH -> crash();
			case LEADER_POWEROFF -> hostLost("");
			case LEADER_NETSPLIT -> hostLost(" The cut-off leader stops writing before its key can expire.");
			case LEADER_FREEZE -> hostLost(" To the other hosts, hanging processes look like a failed host.");
			case LEADER_VMPAUSE -> hostLost(entryPoint().resume());
			case LEADER_PEERCUT -> peersLost();
			case PATRONI_KILL -> entryPoint().patroniKilled();
			case SWITCHOVER -> switchover();
			case REPLICA_POWEROFF -> replicaLost();
			case ETCD_MEMBER_KILL -> bounded(new Span(0, 0, 0.5),
					"If that member was etcd's leader, the other members elect a new leader within 2 s. Patroni retries for longer than that.");
			case ETCD_QUORUM_LOSS -> quorumLost();
			case KEEPALIVED_KILL -> entryPoint().keepalivedKilled();
			case HAPROXY_KILL -> entryPoint().haproxyKilled();
			case LB_POWEROFF -> entryPoint().balancerLost();
			case DISK_FULL -> diskFull();
			case RESTART_ALL -> restartAll();
			case ETCD_LEADER_PAUSE -> etcdLeaderPaused();
			case SLOW_READER -> bounded(new Span(0, 0, 0.5),
					"PostgreSQL waits for a slow client as long as the client's host is reachable. It drops an unreachable client after about 25 s. Other clients aren't affected.");
			case REPLICA_REBUILD -> replicaRebuilt();
			case BOTH_LOST -> bothLost();
			case FAILOVER_AGAIN -> lostAgain();
			case LEADER_LOSSY -> lossyLink();
			case ALL_DARK -> allDark();
			case WITNESS_POWEROFF -> bounded(new Span(0, 0, 0.5),
					"The database hosts still have the etcd majority. If the witness was etcd's leader, they elect a new one within 2 s. Patroni retries for longer than that."
							+ (this.shape.footprint().survivesTwo() ? ""
									: " Until the witness is back, the cluster can't lose another host."));
			case SITE_CUT -> hostLost(
					" The other two sites have the etcd majority and a copy of the data, so they take over. The cut-off site stops writing before the key can expire.");
		});
	}

	private Outage crash() {
		PatroniTimers timers = this.steps.patroni();
		if (timers.primaryStartTimeout() == 0) {
			return bounded(this.steps.noticed().then(this.steps.race()).then(this.steps.arrival()),
					"Patroni notices within loop_wait = %d s and fails over at once. %s".formatted(timers.loopWait(),
							entryPoint().arrivalWords(this.steps.arrival())));
		}
		return bounded(restart(),
				"Patroni notices within loop_wait = %d s and restarts PostgreSQL in place, which takes 2 to 3 s plus the replay of WAL. If the replay takes longer than primary_start_timeout = %d s, another host takes over."
					.formatted(timers.loopWait(), timers.primaryStartTimeout()));
	}

	/**
	 * A full disk crashes PostgreSQL, which tries to restart a few times before Patroni's
	 * next check.
	 */
	private Outage diskFull() {
		if (this.steps.patroni().primaryStartTimeout() == 0) {
			return bounded(
					this.steps.noticed().then(new Span(0, 1, 3)).then(this.steps.race()).then(this.steps.arrival()),
					"If only the leader's disk is full, Patroni fails over after a failed start of up to 3 s, as after a crash. If the replicas' disks are full too, the outage lasts until someone frees space.");
		}
		return new Outage(restart(), true,
				"Patroni keeps restarting PostgreSQL instead of failing over. The outage lasts until someone frees space, plus %s s for the start."
					.formatted(seconds(restart().expected())));
	}

	private Span restart() {
		return this.steps.noticed().then(new Span(0.5, 2, 3)).then(new Span(0, 0, this.steps.retries().worst()));
	}

	private Outage hostLost(String more) {
		Span expiry = this.steps.keyExpiryWithHost();
		String etcd = this.steps.leaderOfEtcdCounts()
				? " (up to %s s if etcd's leader was on the same host)".formatted(seconds(expiry.worst())) : "";
		return bounded(expiry.then(this.steps.raceWithoutAnswer()).then(this.steps.arrivalAfterLoss()),
				"The leader's key expires %s to %s s after the failure%s. The replicas give the failed host 2 s to answer. %s Replaying WAL takes extra time.%s"
					.formatted(seconds(expiry.best()), seconds(this.steps.keyExpiry().worst()), etcd,
							entryPoint().arrivalWords(this.steps.arrivalAfterLoss()), more));
	}

	/** Expected seconds until a leader that has lost its peers stops writing. */
	double fenced() {
		return this.steps.demotion(this.failsafe ? SILENT_PEERS : 0).expected();
	}

	private Outage peersLost() {
		Span next = this.steps.raceWithoutAnswer().then(this.steps.arrivalAfterAbsence());
		if (this.synchronous.on()) {
			return bounded(this.steps.keyExpiryWithHost().then(next),
					"Commits hang at once, because no standby confirms them. " + LIKE_A_LOST_HOST);
		}
		PatroniTimers timers = this.steps.patroni();
		double asks = this.failsafe ? SILENT_PEERS : 0;
		Span expiry = this.steps.keyExpiryAfterDemotion(asks);
		String etcd = this.steps.leaderOfEtcdCounts()
				? " (up to %s s if etcd's leader was on the same host)".formatted(seconds(expiry.worst())) : "";
		return bounded(expiry.then(next),
				"The old leader accepts writes for another %s to %s s, and those writes are lost. Its key expires %s s after that%s. This is ttl - loop_wait - retry_timeout = %d - %d - %d s%s. The replicas give the old leader 2 s to answer. %s"
					.formatted(seconds(this.steps.demotion(asks).best()), seconds(this.steps.demotion(asks).worst()),
							seconds(timers.ttl() - timers.loopWait() - timers.retryTimeout() - asks), etcd,
							timers.ttl(), timers.loopWait(), timers.retryTimeout(),
							this.failsafe ? ", less the %s s it spends asking its peers (failsafe_mode)"
								.formatted(seconds(asks)) : "",
							entryPoint().arrivalWords(this.steps.arrivalAfterAbsence())));
	}

	private Outage switchover() {
		return bounded(new Span(0.2, 0.5, 5).then(new Span(1, 1, 1)).then(this.steps.race()).then(this.steps.arrival()),
				"PostgreSQL shuts down, usually within 1 s. The forecast allows up to 5 s for a large shutdown checkpoint. Patroni waits 1 s. "
						+ entryPoint().arrivalWords(this.steps.arrival()));
	}

	private Outage replicaLost() {
		PatroniTimers timers = this.steps.patroni();
		return this.synchronous.on() ? bounded(this.steps.standbyDropped(),
				"If the replica was a synchronous standby, commits hang until Patroni drops it. That happens within loop_wait = %2$d s after %1$s. Other replicas don't delay commits."
					.formatted(this.steps.senderEnds()
							? "PostgreSQL disconnects the standby, which takes up to %d s (wal_sender_timeout)"
								.formatted(this.steps.replicationTimeout())
							: "the standby's key in etcd expires, which takes up to %d s (ttl)".formatted(timers.ttl()),
							timers.loopWait()))
				: bounded(new Span(0, 0, 0.5), "Writes don't wait for replicas.");
	}

	private Outage quorumLost() {
		if (this.failsafe) {
			return bounded(new Span(0, 0.1, 0.5),
					"With failsafe_mode, the leader keeps running while every other member answers it. If one of them is down too, writes stop until etcd is back."
							+ (!this.shape.footprint().survivesTwo()
									? " So if two hosts fail, and two etcd members with them, all writes stop." : ""));
		}
		Span back = this.steps.noticed().then(this.steps.arrival());
		return new Outage(back, true,
				"Without failsafe_mode, the leader stops writing %s to %s s after the failure. Writes work again %s s after etcd is back."
					.formatted(seconds(this.steps.demotion(0).best()), seconds(this.steps.demotion(0).worst()),
							seconds(back.expected())));
	}

	/**
	 * The old leader finds its own name in the key and resumes without waiting for the
	 * expiry (Patroni, ha.py, has_lock).
	 */
	private Outage restartAll() {
		Span boot = new Span(1, 2, 4);
		Span start = new Span(1.5, 2.5, 4.4);
		return bounded(boot.then(start).then(this.steps.noticed()).then(this.steps.arrivalAfterAbsence()),
				"This assumes that hosts boot within 1 to 4 s, as containers do. Add the extra time that your hosts need to boot. "
						+ "Then etcd elects a leader, and Patroni starts PostgreSQL, which takes 1.5 to 4.4 s in total. Patroni tries to reach etcd every 5 s. "
						+ "Within loop_wait = %d s, the old leader finds its own key and leads again. If its host stays down, the rest is the same as when the leader's host fails."
							.formatted(this.steps.patroni().loopWait()));
	}

	/** Commits wait only if the paused host is also a synchronous standby. */
	private Outage etcdLeaderPaused() {
		boolean confirms = this.steps.etcdBesideDatabase() && this.synchronous.on();
		Span pause = confirms ? new Span(0, PAUSE, PAUSE + 1.5) : new Span(0, 0, 0.5);
		boolean mistaken = this.steps.platform().etcdApi() == EtcdApi.V3;
		return bounded(mistaken ? pause.with(new Span(0, 0, restartedByMistake())) : pause,
				"The other etcd members elect a new leader within 2 s" + (confirms
						? ". This assumes that the paused host also confirms commits, so they wait 4 s until it resumes. If another standby confirms, nothing waits."
						: ", and Patroni retries for longer than that." + (this.steps.etcdBesideDatabase()
								? " The replica on that host is paused too, but writes don't wait for it." : ""))
						+ (mistaken
								? " In rare cases, Patroni 4.0.7 mistakes the election for a lost lock and restarts PostgreSQL on the healthy leader, which takes up to %s s. Patroni 4.0.9 and 4.1.3 fix this."
									.formatted(seconds(restartedByMistake()))
								: ""));
	}

	/**
	 * Patroni stops PostgreSQL at once, starts it as a replica, and promotes it in the
	 * next loop. The leader lock is never lost (patroni/patroni#3407).
	 */
	private double restartedByMistake() {
		return this.steps.patroni().loopWait() + 3 + this.steps.arrivalAfterAbsence().worst();
	}

	/** The replica shuts down cleanly, so there is no timeout to wait for. */
	private Outage replicaRebuilt() {
		return this.synchronous.on() ? bounded(this.steps.noticed().then(new Span(0, 0.3, 1)),
				"If the replica was a synchronous standby, commits wait up to loop_wait = %d s until Patroni picks another standby."
					.formatted(this.steps.patroni().loopWait()))
				: bounded(new Span(0, 0, 0.5),
						"Writes don't wait for the replica. Until the rebuild is done, one copy of the data is missing.");
	}

	private Outage bothLost() {
		Span back = startedTogether();
		if (!this.shape.footprint().survivesTwo()) {
			return new Outage(back, true,
					"Without these two hosts, etcd has no majority, so no host can lead until one of them is back. Writes resume %s to %s s later, assuming that hosts boot within 1 to 4 s."
						.formatted(seconds(back.best()), seconds(back.worst())));
		}
		if (this.shape.candidates() == 2) {
			return new Outage(back, true,
					"The reporting replica is never promoted, so writes stop until one of the two hosts is back.");
		}
		if (this.synchronous.nodeCount() == 1) {
			return new Outage(back, true,
					"etcd keeps its majority, but the remaining standbys haven't confirmed every commit, so none is promoted until one of the two hosts is back. Writes resume %s to %s s later, assuming that hosts boot within 1 to 4 s."
						.formatted(seconds(back.best()), seconds(back.worst())));
		}
		return hostLost(this.synchronous.on() ? " Two standbys confirm every commit, and the remaining one takes over."
				: " Another replica takes over.");
	}

	/** Two failovers in a row. The forecast is for the longer of the two outages. */
	private Outage lostAgain() {
		Span once = hostLost("").span();
		Span longer = new Span(once.best(), once.expected() + this.steps.patroni().loopWait() / 6.0, once.worst());
		return bounded(longer, "The leader's host fails twice, and the longer outage counts. " + (this.synchronous.on()
				? "If the new leader fails before it has a synchronous standby, writes stop until its host is back. "
				: "") + "If the first host is still down, the outage is the same as when both fail together. "
				+ "If the failure interrupts a member's pg_rewind, that member rewinds from the next leader or clones it.");
	}

	/** The cluster can't reliably distinguish a lossy link from a slow one. */
	private Outage lossyLink() {
		return bounded(new Span(0.5, LOSSY / 4, LOSSY),
				"This assumes that the link loses packets for a minute. The leader keeps its key as long as one renewal reaches etcd in time. "
						+ ((this.steps.haproxy() != null)
								? "HAProxy's checks sometimes mark the leader down, and then clients can't connect."
								: "Clients wait for retransmissions, seconds at a time.")
						+ " If the leader loses its key, the rest is the same as when its host fails.");
	}

	private Outage allDark() {
		Span back = startedTogether();
		return new Outage(back, true,
				"The outage lasts until power is back. Writes resume %s to %s s later, assuming that hosts boot within 1 to 4 s. The host that last had the key leads."
					.formatted(seconds(back.best()), seconds(back.worst())));
	}

	/** Hosts boot together and may have to race for the leader key. */
	private Span startedTogether() {
		return restartAll().span().then(new Span(0, 0, this.steps.patroni().loopWait()));
	}

	private EntryPointOutages entryPoint() {
		return new EntryPointOutages(this.steps, this.synchronous);
	}

}
