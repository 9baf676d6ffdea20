package dev.pghaadvisor.forecast;

import java.util.ArrayList;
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
import org.jspecify.annotations.Nullable;

/** Forecasts the write outage of each scenario. */
public final class Forecasts {

	/** The version of the formulas; what the lab records names it. */
	public static final String MODEL = "7";

	/**
	 * Seconds that a pool waits at most between two attempts: HikariCP doubles its wait
	 * after each connection that fails (HikariPool.java, PoolEntryCreator), and lets
	 * nobody through meanwhile.
	 */
	static final double POOL_WAIT = 5;

	/**
	 * Seconds that a pool may come back later than the way in is open: the attempt after
	 * the longest wait may still run into its timeout.
	 */
	public static final double POOL_BACK_OFF = POOL_WAIT + FailoverSteps.CONNECT_TIMEOUT;

	/** Whom the numbers are about. */
	public static final String WHOSE = "Times are for an application that opens new connections. "
			+ "Replaying WAL takes extra time. A connection pool may need up to " + Math.round(POOL_BACK_OFF)
			+ " s more (HikariCP backs off after errors).";

	private Forecasts() {
	}

	/**
	 * The forecasts for a plan, in the order of {@link Scenario}, without those that its
	 * design has no part for.
	 */
	public static List<Forecast> of(ClusterPlan plan) {
		return of(plan, plan.shape());
	}

	private static List<Forecast> of(ClusterPlan plan, Shape shape) {
		return of(shape,
				new Outages(
						steps(shape, plan.inventory().probes(), plan.patroni(), plan.keepalived(), plan.haproxy(),
								plan.advice().settings().value(PostgresSettings.REPLICATION_TIMEOUT)),
						plan.synchronous(), true));
	}

	/**
	 * The same for applications that know every host, where others go through a balancer
	 * that is not part of the cluster.
	 */
	public static List<Forecast> aroundBalancer(ClusterPlan plan) {
		return plan.shape().entry().balanced() ? of(plan, new Shape(plan.shape().design(), plan.shape().footprint(),
				ClientAccess.MULTI_HOST, plan.shape().platform(), plan.shape().placement())) : of(plan);
	}

	/**
	 * The forecasts for a shape that nobody has named hosts for, to compare designs.
	 * @param replicationTimeout seconds after which PostgreSQL gives up a silent replica
	 * @param probes of the balancer in front; null if nobody has entered them
	 */
	public static List<Forecast> of(Shape shape, PatroniTimers patroni, Synchronous synchronous, int replicationTimeout,
			@Nullable Probes probes) {
		HaproxyTimers haproxy = (shape.design() == Design.FULL) ? HaproxyTimers.of(patroni) : null;
		return of(shape, new Outages(steps(shape, probes, patroni, KeepalivedTimers.of(shape.design(), patroni),
				haproxy, replicationTimeout), synchronous, true));
	}

	private static FailoverSteps steps(Shape shape, @Nullable Probes probes, PatroniTimers patroni,
			KeepalivedTimers keepalived, @Nullable HaproxyTimers haproxy, int replicationTimeout) {
		return new FailoverSteps(patroni, keepalived, haproxy, shape.entry(), (probes != null) ? probes : Probes.USUAL,
				shape.etcdBesideDatabases(), shape.platform(), shape.entryBesideDatabases(), replicationTimeout);
	}

	private static List<Forecast> of(Shape shape, Outages outages) {
		Design design = shape.design();
		List<Forecast> forecasts = new ArrayList<>();
		for (Scenario scenario : Scenario.values()) {
			outages.of(scenario)
				.filter((outage) -> scenario.concerns(shape))
				.ifPresent((outage) -> forecasts.add(new Forecast(scenario, design, tenths(outage.span().best()),
						tenths(outage.span().expected()), tenths(outage.span().worst()), outage.unbounded(),
						new Words(scenario, design, outages, outage), Forecast.NOT_PROVEN, "", List.of())));
		}
		return List.copyOf(forecasts);
	}

	private static double tenths(double seconds) {
		return Math.round(seconds * 10) / 10.0;
	}

}
