package dev.pghaadvisor.plan;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.inventory.DatabaseRole;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.shape.Balancer;
import org.jspecify.annotations.Nullable;

/**
 * Subnets that clients and health checks come from.
 *
 * @param inventory the inventory, including the subnets that the user entered
 * @param balancer the external load balancer, or null if there is none
 */
public record ClientSubnets(Inventory inventory, @Nullable Balancer balancer) {

	/**
	 * Sources of the load balancer's probes: the provider's documented ranges and the
	 * load balancer's own subnets. Defaults to the application subnets. The list is empty
	 * if there is no load balancer.
	 */
	public List<Cidr> probes() {
		if (this.balancer == null) {
			return List.of();
		}
		List<Cidr> sources = union(this.balancer.probeSources(), ofBalancer());
		return sources.isEmpty() ? this.inventory.applicationCidrs() : sources;
	}

	/**
	 * The subnets that the application connects from, including those of a proxying load
	 * balancer.
	 */
	public List<Cidr> application() {
		return throughBalancer(this.inventory.applicationCidrs());
	}

	/** The subnets that the given role connects from. */
	public List<Cidr> of(DatabaseRole role) {
		return role.networks().isEmpty() ? application() : throughBalancer(role.networks());
	}

	/** All subnets that clients connect from. */
	public List<Cidr> all() {
		return union(application(),
				this.inventory.databaseRoles().stream().flatMap((role) -> of(role).stream()).toList());
	}

	/** Returns whether connections can come from the load balancer's own addresses. */
	public boolean areProxied() {
		return this.balancer != null && this.balancer.between();
	}

	private List<Cidr> throughBalancer(List<Cidr> clients) {
		return union(clients, areProxied() ? ofBalancer() : List.of());
	}

	private List<Cidr> ofBalancer() {
		Probes probes = this.inventory.probes();
		return (probes != null) ? probes.networks() : List.of();
	}

	private static List<Cidr> union(List<Cidr> some, List<Cidr> others) {
		return Cidr.widest(Stream.concat(some.stream(), others.stream()).toList());
	}

}
