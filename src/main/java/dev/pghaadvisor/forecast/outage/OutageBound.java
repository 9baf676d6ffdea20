package dev.pghaadvisor.forecast.outage;

import java.util.List;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.settings.ReadScaling;
import dev.pghaadvisor.text.Message;

/**
 * The longest write outage that any client sees after the leader's host fails. Pages and
 * limits all use this figure.
 *
 * @param lost the forecast for an application that opens new connections
 * @param querySeconds how long queries on a replica can delay its promotion, which is
 * negative for no limit
 * @param commitSeconds the end of the failover during which clients can connect while
 * commits wait for a replica
 */
public record OutageBound(Forecast lost, int querySeconds, int commitSeconds) {

	public static OutageBound of(ClusterPlan plan, List<Forecast> forecasts) {
		boolean reads = plan.advice().answers().get(ReadScaling.CHOICE) != ReadScaling.NONE;
		int delay = Reads.ownDelay(plan).orElse(plan.advice().settings().value(Reads.STANDBY_DELAY));
		return new OutageBound(Forecasts.leaderFailure(forecasts), reads ? delay : 0,
				plan.synchronous().quorum() ? Forecasts.REPLICA_RETRY : 0);
	}

	/** The bound for a change of leader in a cluster whose queries we don't know. */
	public static OutageBound withoutQueries(Forecast forecast, ClusterFacts facts) {
		return new OutageBound(forecast, 0, facts.synchronous().quorum() ? Forecasts.REPLICA_RETRY : 0);
	}

	/**
	 * Returns whether writes wait until the failed host is back, or until a query ends.
	 */
	public boolean unbounded() {
		return this.lost.unbounded() || this.querySeconds < 0;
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
		return (int) Math.ceil(Forecasts.POOL_BACK_OFF) - this.commitSeconds;
	}

	/** The bound in seconds. */
	public int seconds() {
		return failover() + poolSeconds() + this.querySeconds;
	}

	/** The typical outage and the bound, for tables. */
	public Message words() {
		if (this.lost.unbounded()) {
			return Message.of("outage.until-host-is-back");
		}
		return unbounded() ? Message.of("outage.until-queries-end")
				: Message.of("outage.usual-and-bound", typical(), seconds());
	}

}
