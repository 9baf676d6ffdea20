package dev.pghaadvisor.plan.network;

import java.util.List;

/**
 * Addresses and port that applications connect to.
 *
 * @param hosts one virtual IP, or, without one, every host that a load balancer or a
 * driver has to choose from
 * @param port TCP port
 */
public record Endpoint(List<Ipv4Address> hosts, int port) {

	/**
	 * @throws IllegalArgumentException without any host
	 */
	public Endpoint {
		if (hosts.isEmpty()) {
			throw new IllegalArgumentException("An endpoint needs a host");
		}
		hosts = List.copyOf(hosts);
	}

	/** The first host: the virtual IP where there is one. */
	public Ipv4Address host() {
		return this.hosts.get(0);
	}

}
