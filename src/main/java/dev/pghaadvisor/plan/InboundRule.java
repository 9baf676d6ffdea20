package dev.pghaadvisor.plan;

import java.util.List;

import dev.pghaadvisor.text.Message;

/**
 * An inbound firewall rule for one host.
 *
 * @param protocol {@code tcp} or {@code vrrp} (IP protocol 112)
 * @param port the port on this host, or 0 for a protocol without ports
 * @param anywhere true if every source is allowed, in which case {@code sources} is empty
 * @param sources the sorted source addresses and subnets, excluding the host itself
 * @param purpose a short description
 */
public record InboundRule(String protocol, int port, boolean anywhere, List<String> sources, Message purpose) {

	/**
	 * @throws IllegalArgumentException if the sources contradict {@code anywhere}
	 */
	public InboundRule {
		if (anywhere != sources.isEmpty()) {
			throw new IllegalArgumentException("Port " + port + " is open "
					+ (anywhere ? "both to all sources and to " + sources : "to no source"));
		}
		sources = List.copyOf(sources);
	}

}
