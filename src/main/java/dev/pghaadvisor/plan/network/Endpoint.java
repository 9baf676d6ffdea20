package dev.pghaadvisor.plan.network;

import java.util.List;

/**
 * The addresses and port that applications connect to.
 *
 * @param hosts the virtual IP, or all hosts that a load balancer or driver chooses from
 * @param port TCP port
 */
public record Endpoint(List<Ipv4Address> hosts, int port) {

	/**
	 * @throws IllegalArgumentException if there are no hosts
	 */
	public Endpoint {
		if (hosts.isEmpty()) {
			throw new IllegalArgumentException("An endpoint needs a host");
		}
		hosts = List.copyOf(hosts);
	}

	/** The first host, which is the virtual IP if there is one. */
	public Ipv4Address host() {
		return this.hosts.get(0);
	}

}
