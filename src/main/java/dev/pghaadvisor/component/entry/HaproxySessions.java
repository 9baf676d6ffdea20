package dev.pghaadvisor.component.entry;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Role;

/**
 * HAProxy's session limits.
 *
 * @param perServer limit for one PostgreSQL server
 * @param writing limit for the write port, where half of the sessions can wait in the
 * queue
 * @param reading limit for the read port
 * @param pooled limit for the port that routes to PgBouncer
 */
public record HaproxySessions(int perServer, int writing, int reading, int pooled) {

	/** Sessions reserved for health checks and statistics. */
	private static final int OTHERS = 100;

	static HaproxySessions of(ClusterPlan plan) {
		int server = plan.sessionsPerServer();
		return new HaproxySessions(server, 2 * server, readShares(plan) * server,
				plan.shape().addOns().pooled() ? Pools.CLIENTS : 0);
	}

	private static int readShares(ClusterPlan plan) {
		int members = plan.with(Role.POSTGRESQL).size();
		if (!Haproxy.prefersStreaming(plan)) {
			// One for each replica, and one for the queue.
			return members;
		}
		// HAProxy counts a server's limit in each of the two backends, so only the port's
		// own limit keeps the total.
		return Math.max(1, members - 1 - (plan.shape().hasReportingReplica() ? 1 : 0));
	}

	/** Limit for the whole process. */
	public int all() {
		return this.writing + this.reading + this.pooled + OTHERS;
	}

}
