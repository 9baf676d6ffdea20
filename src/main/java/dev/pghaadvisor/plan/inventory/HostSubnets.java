package dev.pghaadvisor.plan.inventory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.Vip;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * Derives subnets from host addresses, using the prefix length where the user entered
 * one.
 */
final class HostSubnets {

	private static final int DEFAULT_PREFIX = 24;

	private final Map<Ipv4Address, Cidr> known = new HashMap<>();

	/**
	 * Parses a host address. If the address includes a prefix length, its subnet is
	 * stored for later use.
	 * @throws IllegalArgumentException if the address isn't valid for a host
	 */
	Ipv4Address host(String text) {
		String[] parts = Cidr.typed(text).split("/", 2);
		Ipv4Address address = new Ipv4Address(parts[0]);
		if (!address.isUsable()) {
			throw new InvalidInputException(Message.of("input.no-host-address", Shown.of(text)));
		}
		// Cloud providers assign /32 addresses to hosts, so a /32 prefix doesn't identify
		// the subnet.
		if (parts.length > 1 && !parts[1].equals("32")) {
			this.known.put(address, Vip.parse(address + "/" + parts[1]).subnet());
		}
		return address;
	}

	/**
	 * Reads a virtual IP. If the prefix length is omitted, it comes from the matching
	 * host subnet or defaults to /24.
	 * @throws IllegalArgumentException if the virtual IP is invalid
	 */
	Vip vip(String text) {
		if (text.contains("/")) {
			return Vip.parse(text);
		}
		Ipv4Address address = new Ipv4Address(Cidr.typed(text));
		return this.known.values()
			.stream()
			.filter((subnet) -> subnet.contains(address))
			.findFirst()
			.map((subnet) -> new Vip(address, subnet.prefix()))
			.orElseGet(() -> new Vip(address, DEFAULT_PREFIX));
	}

	/**
	 * Returns the subnets that contain the given hosts. The prefix comes from the host's
	 * address or the virtual IP, in that order, and defaults to /24.
	 */
	List<Cidr> of(List<Ipv4Address> hosts, @Nullable Vip vip) {
		return Cidr.widest(hosts.stream().map((address) -> {
			Cidr subnet = (vip != null && vip.subnet().contains(address)) ? vip.subnet()
					: Cidr.of(address, DEFAULT_PREFIX);
			return this.known.getOrDefault(address, subnet);
		}).toList());
	}

}
