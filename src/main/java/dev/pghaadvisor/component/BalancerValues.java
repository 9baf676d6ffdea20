package dev.pghaadvisor.component;

import java.util.Objects;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.network.Transport;

/**
 * The load balancer settings shown in the README.
 *
 * @param plan a plan that uses a load balancer
 */
public record BalancerValues(ClusterPlan plan) {

	/** The load balancer's probe interval and threshold. */
	public Probes probes() {
		return Objects.requireNonNull(this.plan.inventory().probes(), "Nothing probes these hosts");
	}

	/** The protocol that the load balancer uses for probes. */
	public String protocol() {
		return (this.plan.transport() == Transport.TLS) ? "HTTPS" : "HTTP";
	}

	/** The load balancer's targets as a list of host:port pairs. */
	public String targets(int port) {
		return this.plan.write().hosts().stream().map((host) -> host + ":" + port).collect(Collectors.joining(", "));
	}

	/** Subnets that the load balancer's probes can come from. */
	public String probeNetworks() {
		return this.plan.subnets().probes().stream().map(Cidr::toString).collect(Collectors.joining(", "));
	}

	/**
	 * Returns whether probes are allowed from all application subnets because the load
	 * balancer's subnets are unknown.
	 */
	public boolean probedFromAnyApplication() {
		return probes().networks().isEmpty()
				&& this.plan.subnets().probes().equals(this.plan.inventory().applicationCidrs());
	}

	/** Ports that applications connect to. */
	public String listenerPorts() {
		return (this.plan.haproxy() != null) ? this.plan.write().port() + " and " + Ports.HAPROXY_READ
				: this.plan.write().port()
						+ (this.plan.readRouting().throughBalancer() ? " and " + Ports.BALANCER_READ : "");
	}

	/** Ports that the load balancer connects to, for sessions and probes. */
	public String targetPorts() {
		return (this.plan.haproxy() != null)
				? this.plan.write().port() + ", " + Ports.HAPROXY_READ + " and " + Ports.HAPROXY_HEALTH
				: this.plan.write().port() + " and " + Ports.PATRONI;
	}

}
