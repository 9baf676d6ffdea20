package dev.pghaadvisor.forecast.outage;

import java.util.Optional;

import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Platform.EtcdApi;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.text.Message;

import static dev.pghaadvisor.forecast.outage.Outage.bounded;
import static dev.pghaadvisor.forecast.outage.Outage.seconds;

/**
 * Combines the failover steps into an outage for each scenario.
 *
 * @param steps the durations of the failover steps
 * @param synchronous whether commits wait for standbys
 * @param failsafe Patroni's {@code failsafe_mode}
 * @param shape the cluster's hosts
 */
record Outages(FailoverSteps steps, Synchronous synchronous, boolean failsafe, Shape shape) {

	/**
	 * Seconds that a leader waits for unresponsive peers. The leader contacts all peers
	 * in parallel, twice, with a 2 s timeout (Patroni, ha.py, call_failsafe_member).
	 */
	private static final double SILENT_PEERS = 4;

	/** The length of the pause on the etcd host, in seconds. */
	private static final double PAUSE = 4;

	/** The duration of the packet loss, in seconds. */
	private static final double LOSSY = 60;

	/**
	 * Returns a scenario's outage, or empty if the design does not include the affected
	 * component.
	 */
	Optional<Outage> of(Scenario scenario) {
		if (this.shape.single()) {
			return Optional.of(new SingleServer(this.steps).outage(scenario));
		}
		return Optional.ofNullable(switch (scenario) {
			case POSTGRES_CRASH -> crash().noting(Message.of("outage.standbys-unlisted").when(this.synchronous.on()));
			case LEADER_POWEROFF ->
				hostFailed().noting(Message.of(this.synchronous.strict() ? "outage.slow-replica" : "outage.lag-limit"));
			case LEADER_NETSPLIT -> hostFailed().noting(Message.of("outage.isolated"));
			case LEADER_FREEZE -> hostFailed().noting(Message.of("outage.frozen"));
			case LEADER_VMPAUSE -> hostFailed().noting(entryPoint().resume());
			case LEADER_PEERCUT -> peersLost();
			case PATRONI_KILL -> entryPoint().patroniKilled();
			case SWITCHOVER -> switchover();
			case REPLICA_POWEROFF -> replicaHostFailed();
			case ETCD_MEMBER_KILL -> bounded(new Span(0, 0, 0.5), Message.of("outage.etcd-member"));
			case ETCD_QUORUM_LOSS -> quorumLost();
			case KEEPALIVED_KILL -> entryPoint().keepalivedKilled();
			case HAPROXY_KILL -> entryPoint().haproxyKilled();
			case LB_POWEROFF -> entryPoint().haproxyHostFailed();
			case DISK_FULL -> diskFull();
			case RESTART_ALL -> restartAll();
			case ETCD_LEADER_PAUSE -> etcdLeaderPaused();
			case SLOW_READER -> bounded(new Span(0, 0, 0.5), Message.of("outage.slow-reader"));
			case REPLICA_REBUILD -> replicaRebuilt();
			case BOTH_LOST -> twoHostsFailed();
			case FAILOVER_AGAIN -> secondFailure();
			case LEADER_LOSSY -> lossyLink();
			case ALL_DARK -> powerOutage();
			case WITNESS_POWEROFF -> bounded(new Span(0, 0, 0.5), Message.of("outage.witness")
				.then(Message.of("outage.no-witness").when(!this.shape.nodes().survivesTwo())));
			case SITE_CUT -> hostFailed().noting(Message.of("outage.site-cut"));
		});
	}

	private Outage crash() {
		PatroniTimers timers = this.steps.patroni();
		if (timers.primaryStartTimeout() != 0) {
			return bounded(this.steps.restart(), Message.of("outage.crash-restart", timers.loopWait())
				.then(Message.of("outage.slow-replay", timers.primaryStartTimeout())));
		}
		Message withoutSpare = Message
			.of(this.shape.platform().installed() ? "outage.restart-without-spare" : "outage.rewind-without-spare");
		return bounded(this.steps.noticed().then(this.steps.race()).then(this.steps.arrival()),
				Message.sentences(Message.of("outage.crash-failover", timers.loopWait()),
						entryPoint().arrivalWords(this.steps.arrival()), withoutSpare.when(this.synchronous.strict())));
	}

	/**
	 * A full disk crashes PostgreSQL, which tries to restart a few times before Patroni's
	 * next check.
	 */
	private Outage diskFull() {
		if (this.steps.patroni().primaryStartTimeout() == 0) {
			return bounded(
					this.steps.noticed().then(new Span(0, 1, 3)).then(this.steps.race()).then(this.steps.arrival()),
					Message.of("outage.disk-full"));
		}
		return new Outage(this.steps.restart(), true,
				Message.of("outage.disk-full-restarts", seconds(this.steps.restart().expected())));
	}

	private Outage hostFailed() {
		Span expiry = this.steps.keyExpiryWithHost();
		return bounded(expiry.then(this.steps.raceWithTimeout()).then(this.steps.arrivalAfterLoss()), Message.sentences(
				Message.of(this.steps.etcdLeaderMatters() ? "outage.key-expires-with-etcd" : "outage.key-expires",
						seconds(expiry.best()), seconds(this.steps.keyExpiry().worst()), seconds(expiry.worst())),
				Message.of("outage.race"), entryPoint().arrivalWords(this.steps.arrivalAfterLoss()),
				Message.of("outage.replay")));
	}

	/**
	 * Expected seconds until a leader that has lost its peers stops accepting writes.
	 */
	double fenced() {
		return this.steps.demotion(this.failsafe ? SILENT_PEERS : 0).expected();
	}

	/**
	 * Seconds for which an isolated leader can still accept writes after its key has
	 * expired.
	 */
	double overlap() {
		return (this.synchronous.on() || this.shape.single()) ? 0
				: Math.max(0, -this.steps.leaseAfterDemotion(this.failsafe ? SILENT_PEERS : 0));
	}

	private Outage peersLost() {
		Span next = this.steps.raceWithTimeout().then(this.steps.arrivalAfterAbsence());
		if (this.synchronous.on()) {
			return bounded(this.steps.keyExpiryWithHost().then(next),
					Message.of("outage.unconfirmed").then(Message.of("outage.like-host-failure")));
		}
		PatroniTimers timers = this.steps.patroni();
		Message arrival = entryPoint().arrivalWords(this.steps.arrivalAfterAbsence());
		double asks = this.failsafe ? SILENT_PEERS : 0;
		Span expiry = this.steps.keyExpiryAfterDemotion(asks);
		if (overlap() > 0) {
			return bounded(expiry.then(next), Message.of("outage.overlap", seconds(overlap())).then(arrival));
		}
		Span demotion = this.steps.demotion(asks);
		return bounded(expiry.then(next),
				Message.sentences(Message.of("outage.demotion", seconds(demotion.best()), seconds(demotion.worst())),
						Message.of(this.steps.etcdLeaderMatters() ? "outage.lease-with-etcd" : "outage.lease",
								seconds(this.steps.leaseAfterDemotion(asks)), seconds(expiry.worst())),
						Message.of(this.failsafe ? "outage.lease-formula-failsafe" : "outage.lease-formula",
								timers.ttl(), timers.loopWait(), timers.retryTimeout(), seconds(asks)),
						Message.of("outage.race-with-old-leader"), arrival));
	}

	private Outage switchover() {
		return bounded(new Span(0.2, 0.5, 5).then(new Span(1, 1, 1)).then(this.steps.race()).then(this.steps.arrival()),
				Message.of("outage.switchover").then(entryPoint().arrivalWords(this.steps.arrival())));
	}

	private Outage replicaFailed() {
		if (hasSpare()) {
			return spareConfirms();
		}
		if (!this.synchronous.on()) {
			return bounded(new Span(0, 0, 0.5), Message.of("outage.no-wait"));
		}
		PatroniTimers timers = this.steps.patroni();
		Message dropped = this.steps.walSenderTimesOut()
				? Message.of("outage.sync-dropped.disconnect", timers.loopWait(), this.steps.replicationTimeout())
				: Message.of("outage.sync-dropped.expiry", timers.loopWait(), timers.ttl());
		return bounded(this.steps.standbyDropped(),
				Message.sentences(Message.of("outage.sync-dropped"), dropped, Message.of("outage.other-replicas")));
	}

	private boolean hasSpare() {
		return this.synchronous.on() && !this.synchronous.stalls(this.shape);
	}

	private static Outage spareConfirms() {
		return bounded(new Span(0, 0, 1), Message.of("outage.spare-confirms"));
	}

	private Outage quorumLost() {
		if (this.failsafe) {
			// The default cluster's recording has a pause of 1 s.
			return bounded(new Span(0, 0.1, 1.5), Message.of("outage.failsafe")
				.then(Message.of("outage.two-etcd-hosts").when(!this.shape.nodes().survivesTwo())));
		}
		Span back = this.steps.noticed().then(this.steps.arrival());
		return new Outage(back, true, Message.of("outage.no-failsafe", seconds(this.steps.demotion(0).best()),
				seconds(this.steps.demotion(0).worst()), seconds(back.expected())));
	}

	/**
	 * The old leader finds its own name in the leader key and resumes without waiting for
	 * the key to expire (Patroni, ha.py, has_lock).
	 */
	private Outage restartAll() {
		return bounded(this.steps.reboot(), Message.of("outage.restart-all", this.steps.patroni().loopWait()));
	}

	/** Commits wait only if the paused host is also a synchronous standby. */
	private Outage etcdLeaderPaused() {
		boolean confirms = this.steps.etcdBesideDatabase() && this.synchronous.stalls(this.shape);
		Span pause = confirms ? new Span(0, PAUSE, PAUSE + 1.5) : new Span(0, 0, 0.5);
		boolean mistaken = this.steps.platform().etcdApi() == EtcdApi.V3;
		Message election = confirms ? Message.of("outage.election").then(Message.of("outage.sync-paused"))
				: Message.of("outage.election-outlasted")
					.then(Message.of("outage.replica-paused").when(this.steps.etcdBesideDatabase()));
		if (!mistaken) {
			return bounded(pause, election);
		}
		double restart = this.steps.restartedByMistake();
		return bounded(pause.with(new Span(0, 0, restart)),
				election.then(Message.of("outage.mistaken-restart", seconds(restart))));
	}

	/** The replica shuts down cleanly, so there is no timeout to wait for. */
	private Outage replicaRebuilt() {
		if (hasSpare()) {
			// The copy competes with commits, which took up to 0.6 s in the lab.
			return bounded(new Span(0, 0, 1), spareConfirms().how());
		}
		return this.synchronous.on()
				? bounded(this.steps.noticed().then(new Span(0, 0.3, 1)),
						Message.of("outage.sync-rebuilt", this.steps.patroni().loopWait()))
				: bounded(new Span(0, 0, 0.5), Message.of("outage.rebuild"));
	}

	private Outage twoHostsFailed() {
		Span back = afterPowerLoss();
		if (this.shape.nodes().databases() == 2 && !this.shape.etcdOnDatabaseHosts()) {
			return new Outage(back, true, Message.of("outage.no-database-host"));
		}
		if (!this.shape.nodes().survivesTwo()) {
			return new Outage(back, true, Message.of("outage.no-quorum").then(afterBoot(back)));
		}
		if (this.shape.candidates() == 2) {
			return new Outage(back, true, Message.of("outage.only-reporting"));
		}
		if (this.synchronous.nodeCount() == 1) {
			return new Outage(back, true, Message.of("outage.none-confirmed").then(afterBoot(back)));
		}
		return hostFailed().noting(Message.of(this.synchronous.on() ? "outage.two-confirm" : "outage.another-replica"));
	}

	/**
	 * Models two consecutive failovers. The forecast is for the longer of the two
	 * outages.
	 */
	private Outage secondFailure() {
		Span once = hostFailed().span();
		Span longer = new Span(once.best(), once.expected() + this.steps.patroni().loopWait() / 6.0, once.worst());
		return bounded(longer,
				Message.sentences(Message.of("outage.twice"),
						Message.of("outage.before-sync").when(this.synchronous.on()),
						Message.of("outage.before-checkpoint")
							.when(this.synchronous.on() && !this.synchronous.strict()),
						Message.of("outage.first-host-down")));
	}

	/** The cluster can't reliably distinguish a lossy link from a slow one. */
	private Outage lossyLink() {
		return bounded(new Span(0.5, LOSSY / 4, LOSSY),
				Message.sentences(Message.of("outage.lossy"),
						Message.of((this.steps.haproxy() != null) ? "outage.lossy-checks" : "outage.lossy-stalls"),
						Message.of("outage.lossy-key")));
	}

	private Outage powerOutage() {
		Span back = afterPowerLoss();
		return new Outage(back, true,
				Message.sentences(Message.of("outage.no-power"), afterBoot(back), Message.of("outage.last-leader")));
	}

	private static Message afterBoot(Span back) {
		return Message.of("outage.after-boot", seconds(back.best()), seconds(back.worst()));
	}

	/**
	 * A replica recovers from its crash before it confirms commits. That took the default
	 * cluster 9 s.
	 */
	private Span afterPowerLoss() {
		Span started = this.steps.startedTogether();
		return (this.synchronous.strict() || this.synchronous.quorum()) ? started.then(new Span(0, 9, 15)) : started;
	}

	private EntryPointOutages entryPoint() {
		return new EntryPointOutages(this.steps, this.synchronous.stalls(this.shape));
	}

	/** At worst, the replica's host also ran the HAProxy that clients use. */
	private Outage replicaHostFailed() {
		Outage replica = replicaFailed();
		boolean shared = Scenario.LB_POWEROFF.concerns(shape()) && shape().entryOnDatabaseHosts();
		Outage proxy = shared ? entryPoint().haproxyHostFailed() : null;
		if (proxy == null || replica.unbounded()) {
			return replica;
		}
		Span span = replica.span();
		return bounded(new Span(span.best(), span.expected(), Math.max(span.worst(), proxy.span().worst())),
				replica.how().then(Message.of("outage.replica-with-haproxy")));
	}

}
