package dev.pghaadvisor.plan;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.shape.Role;

/**
 * A host of a planned cluster.
 *
 * @param name its short name
 * @param address its address within the cluster
 * @param roles at least one, in the order of {@link Role}
 */
public record Host(HostName name, Ipv4Address address, Set<Role> roles) {

	/**
	 * @throws IllegalArgumentException if the host has no role
	 */
	public Host {
		if (roles.isEmpty()) {
			throw new IllegalArgumentException("The host " + name + " does nothing");
		}
		roles = Collections.unmodifiableSet(EnumSet.copyOf(roles));
	}

	public boolean has(Role role) {
		return this.roles.contains(role);
	}

}
