package dev.pghaadvisor.forecast;

import java.util.List;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.settings.ReadScaling;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Settings;

/**
 * The longest write outage that any client sees after the leader's host fails. Pages and
 * limits all use this figure.
 *
 * @param lost the forecast for an application that opens new connections
 * @param querySeconds how long queries on a replica can delay its promotion
 */
public record OutageBound(Forecast lost, int querySeconds) {

	public static OutageBound of(List<Forecast> forecasts, Answers answers, Settings settings) {
		boolean reads = answers.get(ReadScaling.CHOICE) != ReadScaling.NONE;
		return new OutageBound(Forecasts.leaderFailure(forecasts), reads ? settings.value(Reads.STANDBY_DELAY) : 0);
	}

	public static OutageBound of(ClusterPlan plan, List<Forecast> forecasts) {
		return of(forecasts, plan.advice().answers(), plan.advice().settings());
	}

	/** Returns whether writes wait until the failed host is back. */
	public boolean unbounded() {
		return this.lost.unbounded();
	}

	/** The usual outage in seconds. */
	public long typical() {
		return Math.round(this.lost.expected());
	}

	/** The longest time until new connections can write, without queries on replicas. */
	public int failover() {
		return (int) Math.ceil(this.lost.worst());
	}

	/** The longest time that a connection pool needs after the failover. */
	public int poolSeconds() {
		return (int) Math.ceil(Forecasts.POOL_BACK_OFF);
	}

	/** The bound in seconds. */
	public int seconds() {
		return failover() + poolSeconds() + this.querySeconds;
	}

	/** Lists the parts that add up to the bound. */
	public String parts() {
		return "The bound is %d s for the failover and %d s for connection pools to reconnect.".formatted(failover(),
				poolSeconds())
				+ ((this.querySeconds > 0) ? " Queries on replicas add up to %d s.".formatted(this.querySeconds) : "");
	}

	/** The typical outage and the bound, for tables. */
	public String words() {
		return unbounded() ? "until the host is back" : "usually %d s, at most %d s".formatted(typical(), seconds());
	}

}
