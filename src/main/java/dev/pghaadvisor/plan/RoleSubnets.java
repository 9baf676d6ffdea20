package dev.pghaadvisor.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;

/**
 * The subnets of additional roles behind HAProxy. PostgreSQL only sees the proxy's
 * address there, so such a subnet restricts nobody, and opens the firewall for every
 * role.
 */
public final class RoleSubnets {

	private RoleSubnets() {
	}

	/**
	 * @throws InvalidInventoryException if a role of this new cluster has such a subnet
	 */
	public static void requireEffective(ClusterPlan plan) {
		refusal(ineffective(plan)).ifPresent((refusal) -> {
			throw new InvalidInventoryException(
					List.of(new InputError(InventoryFields.DATABASE_ROLES.id(), refusal, List.of())));
		});
	}

	/** A running cluster keeps the subnets that it has, but gets no more. */
	public static Optional<Message> refusal(ClusterPlan running, ClusterPlan wanted) {
		List<Subnet> added = new ArrayList<>(ineffective(wanted));
		added.removeAll(ineffective(running));
		return refusal(added);
	}

	private static Optional<Message> refusal(List<Subnet> subnets) {
		return subnets.stream()
			.findFirst()
			.map((subnet) -> Message.of("roles.subnet-behind-haproxy", subnet.role(), subnet.network().toString()));
	}

	private static List<Subnet> ineffective(ClusterPlan plan) {
		if (plan.haproxy() == null) {
			return List.of();
		}
		return plan.inventory()
			.databaseRoles()
			.stream()
			.flatMap((role) -> role.networks().stream().map((network) -> new Subnet(role.name().value(), network)))
			.toList();
	}

	private record Subnet(String role, Cidr network) {
	}

}
