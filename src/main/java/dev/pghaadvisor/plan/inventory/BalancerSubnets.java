package dev.pghaadvisor.plan.inventory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.shape.Shape;

/**
 * Assumes where a new cluster's load balancer is if the request doesn't say. Monitoring
 * opens the probed port to the hosts' subnets, so a load balancer there would otherwise
 * pass its probes while the firewall rejects its connections.
 */
public final class BalancerSubnets {

	private BalancerSubnets() {
	}

	/**
	 * Adds the hosts' subnets to the default, which is the application subnets.
	 * @param fields the fields that the inventory was read from
	 */
	public static Inventory assume(Shape shape, Inventory inventory, InventoryRequest request) {
		if (inventory.isExample() || !inventory.get(InventoryFields.BALANCER_CIDRS).isEmpty()) {
			return inventory;
		}
		List<Cidr> applications = inventory.applicationCidrs();
		List<Cidr> both = Cidr
			.widest(Stream.concat(applications.stream(), InventoryReader.hostSubnets(shape, request.fields()).stream())
				.toList());
		if (applications.containsAll(both) || both.size() > InventoryFields.MAX_CIDRS) {
			return inventory;
		}
		Map<InventoryField<?>, Object> values = new HashMap<>(inventory.values());
		values.put(InventoryFields.BALANCER_CIDRS, both);
		return new Inventory(values);
	}

	/**
	 * Returns whether the load balancer's subnets include every host, as the assumed ones
	 * do.
	 */
	public static boolean includeTheHosts(Inventory inventory) {
		List<Cidr> subnets = inventory.find(InventoryFields.BALANCER_CIDRS).orElse(List.of());
		return inventory.hosts()
			.stream()
			.allMatch((host) -> subnets.stream().anyMatch((subnet) -> subnet.contains(host.address())));
	}

}
