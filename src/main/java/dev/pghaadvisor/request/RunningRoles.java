package dev.pghaadvisor.request;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;

/**
 * Lets a running host that states no roles keep its own. Its position no longer tells
 * them once hosts are added, removed or reordered.
 */
final class RunningRoles {

	private RunningRoles() {
	}

	static void addTo(Map<String, Object> inventory, ClusterPlan running) {
		// Beside hosts with roles, the spare ones would join as replicas.
		boolean keepsSpares = running.inventory().find(InventoryFields.UNUSED_HOSTS).isPresent()
				&& StatedRoles.of(inventory).hosts().stream().allMatch(Set::isEmpty);
		if (!keepsSpares) {
			complete(inventory, InventoryFields.HOSTS.id(), running);
		}
		OtherSite.of(running)
			.ifPresent((other) -> complete(inventory, InventoryFields.STANDBY_HOSTS.id(), other.plan()));
	}

	private static void complete(Map<String, Object> inventory, String field, ClusterPlan site) {
		if (!(inventory.get(field) instanceof List<?> entries) || site.shape().single()) {
			return;
		}
		List<Optional<Host>> listed = entries.stream().map((entry) -> find(entry, site)).toList();
		// A standby's own backup host follows its members.
		if (!Stream.of(site.hosts(), site.allHosts())
			.map((hosts) -> hosts.stream().map(Optional::of).toList())
			.anyMatch(listed::equals)) {
			inventory.put(field,
					entries.stream()
						.map((entry) -> find(entry, site).map((host) -> withRoles(entry, host)).orElse(entry))
						.toList());
		}
	}

	/** An entry is a host's fields, or the line of a standby host. */
	private static Optional<Host> find(Object entry, ClusterPlan site) {
		String text = String.valueOf((entry instanceof Map<?, ?> fields) ? fields.get("address") : entry);
		List<String> words = List.of(text.split("[\\s,/]+"));
		return site.allHosts().stream().filter((host) -> words.contains(host.address().value())).findFirst();
	}

	private static Object withRoles(Object entry, Host host) {
		String roles = Nodes.ASSIGNED.stream().filter(host::has).map(Role::id).collect(Collectors.joining("+"));
		if (entry instanceof Map<?, ?> fields) {
			Map<Object, Object> completed = new LinkedHashMap<>(fields);
			completed.putIfAbsent(StatedRoles.FIELD, roles);
			return completed;
		}
		return entry.toString().contains("roles=") ? entry : entry + " roles=" + roles;
	}

}
