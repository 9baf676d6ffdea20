package dev.pghaadvisor.plan;

import dev.pghaadvisor.plan.settings.ReadScaling;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;

/**
 * Routing of read connections in a cluster without HAProxy.
 *
 * @param plan the cluster
 */
public record ReadRouting(ClusterPlan plan) {

	/**
	 * Returns whether the load balancer routes reads to replicas. When Azure rewrites
	 * addresses, it allows only one rule per backend port (see "no backend port reuse" in
	 * "Multiple frontends for Azure Load Balancer").
	 */
	public boolean throughBalancer() {
		Balancer balancer = this.plan.balancer();
		return balancer != null && balancer != Balancer.AZURE && this.plan.haproxy() == null
				&& this.plan.advice().answers().get(ReadScaling.CHOICE) != ReadScaling.NONE;
	}

	/**
	 * The path that the load balancer probes for reads. The leader passes /read-only, and
	 * replicas still need the lag limit (Patroni, api.py). Failing open is no fallback,
	 * because it also sends readers to a failed host.
	 */
	public String probe() {
		Reads reads = Reads.of(this.plan);
		return (reads.fallBack() ? "/read-only" : "/replica") + "?lag=" + reads.limit();
	}

	/**
	 * Returns whether drivers must reject the leader for read connections because the
	 * load balancer fails open.
	 */
	public boolean avoidsLeader() {
		Balancer balancer = this.plan.balancer();
		return balancer != null && balancer.failsOpen() && throughBalancer() && !Reads.of(this.plan).fallBack();
	}

	/** Returns whether drivers choose the replica to read from. */
	public boolean byDrivers() {
		return this.plan.shape().entry() == ClientAccess.MULTI_HOST && this.plan.haproxy() == null
				&& this.plan.advice().answers().get(ReadScaling.CHOICE) != ReadScaling.NONE;
	}

}
