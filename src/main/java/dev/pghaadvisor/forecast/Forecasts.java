package dev.pghaadvisor.forecast;

import java.util.Arrays;
import java.util.List;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.settings.HaproxyTimers;
import dev.pghaadvisor.plan.settings.KeepalivedTimers;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Settings;
import org.jspecify.annotations.Nullable;

/** Forecasts the write outage of each scenario. */
public final class Forecasts {

	/** Version of the formulas, saved in each lab recording. */
	public static final String MODEL = "7";

	/**
	 * Longest wait of a pool between two attempts, in seconds. HikariCP doubles its wait
	 * after each failure (HikariPool.java, PoolEntryCreator) and blocks callers
	 * meanwhile.
	 */
	static final double POOL_WAIT = 5;

	/**
	 * Extra seconds that a pool may need after the entry point is back. The attempt after
	 * the longest wait can still time out.
	 */
	public static final double POOL_BACK_OFF = POOL_WAIT + FailoverSteps.CONNECT_TIMEOUT;

	/** Names the kind of client that the times apply to. */
	public static final String WHOSE = "Times are for an application that opens new connections. "
			+ "Replaying WAL takes extra time. A connection pool may need up to " + Math.round(POOL_BACK_OFF)
			+ " s more (HikariCP backs off after errors).";

	private Forecasts() {
	}

	/**
	 * Forecasts of all scenarios that apply to a plan, in the order of {@link Scenario}.
	 */
	public static List<Forecast> of(ClusterPlan plan) {
		return of(plan, plan.shape());
	}

	private static List<Forecast> of(ClusterPlan plan, Shape shape) {
		return of(shape,
				new Outages(
						steps(shape, plan.inventory().probes(), plan.patroni(), plan.keepalived(), plan.haproxy(),
								plan.advice().settings().value(PostgresSettings.REPLICATION_TIMEOUT)),
						plan.synchronous(), true, shape));
	}

	/** Forecasts for multi-host clients that bypass the external load balancer. */
	public static List<Forecast> aroundBalancer(ClusterPlan plan) {
		return plan.shape().entry().balanced() ? of(plan, new Shape(plan.shape().design(), plan.shape().footprint(),
				ClientAccess.MULTI_HOST, plan.shape().platform(), plan.shape().placement())) : of(plan);
	}

	/**
	 * The forecasts for a shape without an inventory, to compare designs.
	 * @param replicationTimeout seconds after which PostgreSQL disconnects a silent
	 * replica
	 * @param probes of the load balancer in front, or null for the defaults
	 */
	public static List<Forecast> of(Shape shape, PatroniTimers patroni, Synchronous synchronous, int replicationTimeout,
			@Nullable Probes probes) {
		HaproxyTimers haproxy = (shape.design() == Design.FULL) ? HaproxyTimers.of(patroni) : null;
		return of(shape, new Outages(steps(shape, probes, patroni, KeepalivedTimers.of(shape.design(), patroni),
				haproxy, replicationTimeout), synchronous, true, shape));
	}

	/** Forecasts for a shape with the timers chosen by the rules. */
	public static List<Forecast> of(Shape shape, Settings settings, @Nullable Probes probes) {
		return of(shape, PatroniTimers.of(settings), Synchronous.of(settings),
				settings.value(PostgresSettings.REPLICATION_TIMEOUT), probes);
	}

	/** Picks the failure of the leader's host, which every design has. */
	public static Forecast leaderFailure(List<Forecast> forecasts) {
		return forecasts.stream()
			.filter((forecast) -> forecast.scenario() == Scenario.LEADER_POWEROFF)
			.findFirst()
			.orElseThrow();
	}

	private static FailoverSteps steps(Shape shape, @Nullable Probes probes, PatroniTimers patroni,
			KeepalivedTimers keepalived, @Nullable HaproxyTimers haproxy, int replicationTimeout) {
		return new FailoverSteps(patroni, keepalived, haproxy, shape.entry(), (probes != null) ? probes : Probes.USUAL,
				shape.etcdBesideDatabases(), shape.platform(), shape.entryBesideDatabases(), replicationTimeout);
	}

	private static List<Forecast> of(Shape shape, Outages outages) {
		return Arrays.stream(Scenario.values())
			.filter((scenario) -> scenario.concerns(shape))
			.flatMap((scenario) -> outages.of(scenario)
				.map((outage) -> outages.synchronous().strict() ? strict(scenario, outages, outage) : outage)
				.map((outage) -> forecast(scenario, shape, outages, outage))
				.stream())
			.toList();
	}

	/** In strict mode, writes resume only when the leader has a standby again. */
	private static Outage strict(Scenario scenario, Outages outages, Outage outage) {
		int lost = switch (scenario) {
			case LEADER_POWEROFF, LEADER_NETSPLIT, LEADER_PEERCUT, LEADER_FREEZE, LEADER_VMPAUSE, FAILOVER_AGAIN,
					DISK_FULL, REPLICA_POWEROFF, REPLICA_REBUILD ->
				1;
			case SITE_CUT -> outages.shape().footprint().perSite();
			case BOTH_LOST -> 2;
			default -> 0;
		};
		if (outage.unbounded()
				|| (lost == 0 && scenario != Scenario.SWITCHOVER && scenario != Scenario.POSTGRES_CRASH)) {
			return outage;
		}
		// The reporting replica doesn't count. Patroni 4.0.7 lets it confirm commits, but
		// doesn't promise that.
		return (outages.shape().candidates() - lost < 2)
				? new Outage(outage.span(), true,
						"No standby is left, so strict mode stops writes until a host is back.")
				: Outage.bounded(outage.span().then(new Span(0, 1, outages.steps().patroni().loopWait())),
						outage.how() + " In strict mode, commits also wait until a standby follows the leader.");
	}

	private static Forecast forecast(Scenario scenario, Shape shape, Outages outages, Outage outage) {
		Design design = shape.design();
		Span span = outage.span();
		boolean synchronous = outages.synchronous().on();
		return new Forecast(scenario, design, tenths(span.best()), tenths(span.expected()), tenths(span.worst()),
				outage.unbounded(),
				ClientView.of(scenario, design, shape.entry(), shape.platform().etcdApi(), synchronous),
				ClientLanes.of(scenario, design, synchronous, outage.unbounded(), span.expected(), outages.fenced()),
				outage.how(), Forecast.NOT_PROVEN, "", List.of());
	}

	private static double tenths(double seconds) {
		return Math.round(seconds * 10) / 10.0;
	}

}
