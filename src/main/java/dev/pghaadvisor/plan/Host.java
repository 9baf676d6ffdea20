package dev.pghaadvisor.plan;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.shape.Role;

/**
 * A host in a planned cluster.
 *
 * @param name the host's short name
 * @param address the host's address within the cluster
 * @param roles one or more roles, in the order of {@link Role}
 */
public record Host(HostName name, Ipv4Address address, Set<Role> roles) {

	/**
	 * @throws IllegalArgumentException if the host has no role
	 */
	public Host {
		if (roles.isEmpty()) {
			throw new IllegalArgumentException("The host " + name + " has no role");
		}
		roles = Collections.unmodifiableSet(EnumSet.copyOf(roles));
	}

	public boolean has(Role role) {
		return this.roles.contains(role);
	}

}
