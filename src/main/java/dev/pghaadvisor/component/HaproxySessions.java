package dev.pghaadvisor.component;

import dev.pghaadvisor.component.addon.Pools;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Role;

/**
 * Session limits of HAProxy.
 *
 * @param perServer limit for one PostgreSQL
 * @param writing limit for the write port, where half of the sessions may wait in the
 * queue
 * @param reading limit for the read port, with room to queue {@code perServer} sessions
 * @param pooled limit for the port that leads to PgBouncer
 */
public record HaproxySessions(int perServer, int writing, int reading, int pooled) {

	/** Sessions for checks and statistics. */
	private static final int OTHERS = 100;

	static HaproxySessions of(ClusterPlan plan) {
		int server = plan.sessionsPerServer();
		// The sessions of all replicas, plus one replica's share for the queue.
		return new HaproxySessions(server, 2 * server, plan.with(Role.POSTGRESQL).size() * server,
				plan.shape().addOns().pooled() ? Pools.CLIENTS : 0);
	}

	/** Limit for the whole process. */
	public int all() {
		return this.writing + this.reading + this.pooled + OTHERS;
	}

}
