package dev.pghaadvisor.plan.shape;

import java.util.Set;

import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.SiteName;
import org.jspecify.annotations.Nullable;

/**
 * A host's position in a shape, with example values.
 *
 * @param name the example name
 * @param address the example address, in 192.0.2.0/24 (RFC 5737)
 * @param roles the host's roles
 * @param site the example site. Null unless hosts are spread across sites
 */
public record HostSlot(HostName name, Ipv4Address address, Set<Role> roles, @Nullable SiteName site) {

	public HostSlot {
		roles = Set.copyOf(roles);
	}

}
