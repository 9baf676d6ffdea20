package dev.pghaadvisor.advice.intent;

import java.util.Set;

import dev.pghaadvisor.plan.shape.Role;

/**
 * A host in the request.
 *
 * @param label its name, or else its address, or empty if neither is valid
 * @param roles the roles that it states, if any
 */
public record TypedHost(String label, Set<Role> roles) {

	public TypedHost {
		roles = Set.copyOf(roles);
	}

}
