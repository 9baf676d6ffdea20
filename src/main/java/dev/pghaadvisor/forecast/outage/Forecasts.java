package dev.pghaadvisor.forecast.outage;

import java.util.List;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Restore;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.settings.WriteLoad;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

import org.springframework.util.ConcurrentLruCache;

/** Forecasts the write outage for each scenario. */
public final class Forecasts {

	/** Version of the formulas, saved in each lab recording. */
	public static final String MODEL = "14";

	/**
	 * The longest time that a pool waits between connection attempts, in seconds.
	 * HikariCP doubles its wait after each failure (HikariPool.java, PoolEntryCreator)
	 * and blocks callers while it waits.
	 */
	static final double POOL_WAIT = 5;

	/**
	 * Extra seconds that a pool might need after the entry point is back. The total
	 * includes one connect timeout, because the pool's next attempt can still time out.
	 */
	public static final double POOL_BACK_OFF = POOL_WAIT + FailoverSteps.CONNECT_TIMEOUT;

	/**
	 * Seconds until a replica follows a new leader, at worst. Its Patroni can sleep for 2
	 * s first, and PostgreSQL asks the archive before it streams.
	 */
	static final int REPLICA_RETRY = 5;

	/**
	 * The usual seconds that a switchover waits for the first replica that confirms
	 * commits. It is fitted to the recordings of the default cluster and the presets.
	 */
	private static final double REPLICA_FOLLOWS_SWITCHOVER = 1;

	/**
	 * The usual seconds that the first replica takes after a crash. This figure and the
	 * next are fitted to runs on a busy machine.
	 */
	private static final double REPLICA_FOLLOWS_CRASH = 2;

	/** The usual seconds for each further replica that confirms commits. */
	private static final double NEXT_REPLICA_FOLLOWS = 4;

	private static final List<Scenario> DECIDING = List.of(Scenario.LEADER_POWEROFF, Scenario.POSTGRES_CRASH,
			Scenario.SWITCHOVER, Scenario.SITE_CUT);

	/** The searches for remedies judge the same few clusters many times. */
	private static final ConcurrentLruCache<ClusterFacts, List<Forecast>> JUDGED = new ConcurrentLruCache<>(256,
			(facts) -> of(facts, DECIDING));

	private Forecasts() {
	}

	/**
	 * Returns forecasts for all scenarios that apply to a plan, in the order of
	 * {@link Scenario}.
	 */
	public static List<Forecast> of(ClusterPlan plan) {
		return of(plan, ClusterFacts.of(plan));
	}

	/** The forecasts for the same request in another size or design. */
	public static List<Forecast> of(ClusterPlan plan, ClusterFacts facts) {
		List<Forecast> forecasts = of(facts);
		return !facts.shape().backupsOnWitness() ? forecasts
				: forecasts.stream().map((forecast) -> withBackups(plan, forecast)).toList();
	}

	private static Forecast withBackups(ClusterPlan plan, Forecast forecast) {
		if (forecast.scenario() != Scenario.WITNESS_POWEROFF) {
			return forecast;
		}
		long minutes = Restore.queue(plan) / plan.advice().answers().get(WriteLoad.CHOICE).peak() / 60;
		return forecast.noting(Message.of("outage.witness-keeps-backups", String.valueOf(Math.max(1, minutes))));
	}

	/** The forecast for multi-host clients that bypass the external load balancer. */
	public static Forecast aroundBalancer(ClusterPlan plan, Scenario scenario) {
		return of(ClusterFacts.of(plan).aroundBalancer(), scenario);
	}

	/** The forecast for a scenario that applies to the cluster. */
	public static Forecast of(ClusterFacts facts, Scenario scenario) {
		return of(facts, List.of(scenario)).get(0);
	}

	/**
	 * Returns the forecast for a leader host failure. This scenario applies to every
	 * design.
	 */
	public static Forecast leaderFailure(List<Forecast> forecasts) {
		return forecasts.stream()
			.filter((forecast) -> forecast.scenario() == Scenario.LEADER_POWEROFF)
			.findFirst()
			.orElseThrow();
	}

	/**
	 * Returns forecasts for all scenarios that apply to a cluster, in the order of
	 * {@link Scenario}.
	 */
	public static List<Forecast> of(ClusterFacts facts) {
		return of(facts, List.of(Scenario.values()));
	}

	/** Returns only the forecasts that verdicts and the yearly availability depend on. */
	public static List<Forecast> deciding(ClusterFacts facts) {
		// A user's subnets must not outlive the request.
		return facts.probes().networks().isEmpty() ? JUDGED.get(facts) : of(facts, DECIDING);
	}

	private static List<Forecast> of(ClusterFacts facts, List<Scenario> scenarios) {
		Shape shape = facts.shape();
		Outages outages = facts.outages();
		return scenarios.stream()
			.filter((scenario) -> scenario.concerns(shape))
			.flatMap((scenario) -> outages.of(scenario)
				.map((outage) -> untilConfirmed(scenario, outages, outage))
				.map((outage) -> forecast(scenario, shape, outages, outage))
				.stream())
			.toList();
	}

	/**
	 * In strict mode and with quorum commit, writes resume only when the leader has a
	 * standby again.
	 */
	private static Outage untilConfirmed(Scenario scenario, Outages outages, Outage outage) {
		Synchronous mode = outages.synchronous();
		if (!mode.strict() && !mode.quorum()) {
			return outage;
		}
		int lost = switch (scenario) {
			case LEADER_POWEROFF, LEADER_NETSPLIT, LEADER_PEERCUT, LEADER_FREEZE, LEADER_VMPAUSE, DISK_FULL,
					REPLICA_POWEROFF, REPLICA_REBUILD ->
				1;
			case SITE_CUT -> outages.shape().nodes().perSite(Role.POSTGRESQL);
			// The first leader is still being rewound when the second one fails.
			case BOTH_LOST, FAILOVER_AGAIN -> 2;
			default -> 0;
		};
		boolean replicasReconnect = scenario == Scenario.SWITCHOVER || scenario == Scenario.POSTGRES_CRASH
				|| scenario == Scenario.RESTART_ALL;
		if (outage.unbounded() || (lost == 0 && !replicasReconnect)) {
			return outage;
		}
		// The reporting replica is not counted as a standby. Patroni 4.0.7 can use it as
		// a synchronous standby, but doesn't guarantee this behaviour.
		int standbys = outages.shape().candidates() - lost - 1;
		if (mode.strict() && standbys < 1) {
			String how = (scenario == Scenario.FAILOVER_AGAIN) ? "outage.until-rewound" : "outage.no-standby";
			return new Outage(outage.span(), true, Message.of(how));
		}
		Span loop = new Span(0, 1, outages.steps().patroni().loopWait());
		if (!mode.quorum()) {
			return Outage.bounded(outage.span().then(loop), outage.how().then(Message.of("outage.strict-waits")));
		}
		if (scenario == Scenario.REPLICA_POWEROFF || scenario == Scenario.REPLICA_REBUILD) {
			return outage;
		}
		// With too few standbys, commits wait up to two loops for a lower quorum.
		return Outage.bounded(
				outage.span()
					.then((standbys < mode.nodeCount()) ? new Span(0, 0.5 * loop.worst(), 2 * loop.worst())
							: (lost == 0) ? following(scenario, mode.nodeCount()) : new Span(0, 1, REPLICA_RETRY)),
				outage.how().then(Message.of("outage.quorum-follows")));
	}

	/** The wait for the confirming replicas after a switchover, a crash or a restart. */
	private static Span following(Scenario scenario, int replicas) {
		double first = (scenario == Scenario.SWITCHOVER) ? REPLICA_FOLLOWS_SWITCHOVER : REPLICA_FOLLOWS_CRASH;
		return new Span(0, first + (replicas - 1) * NEXT_REPLICA_FOLLOWS, replicas * REPLICA_RETRY);
	}

	private static Forecast forecast(Scenario scenario, Shape shape, Outages outages, Outage outage) {
		Design design = shape.design();
		Span span = outage.span();
		boolean synchronous = switch (scenario) {
			case REPLICA_POWEROFF, REPLICA_REBUILD, ETCD_LEADER_PAUSE -> outages.synchronous().stalls(shape);
			default -> outages.synchronous().on();
		};
		return new Forecast(scenario, design, tenths(span.best()), tenths(span.expected()), tenths(span.worst()),
				outage.unbounded(), new ClientView(shape, synchronous).of(scenario),
				ClientLanes.of(scenario, design, synchronous, outage.unbounded(), span.expected(), outages.fenced()),
				outage.how(), Forecast.NOT_PROVEN, "", List.of(), false);
	}

	private static double tenths(double seconds) {
		return Math.round(seconds * 10) / 10.0;
	}

}
