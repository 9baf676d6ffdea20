package dev.pghaadvisor.request;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.Hardware;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.Derive;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.text.Messages;

/**
 * Reads a request as a change to a running cluster, which keeps its layout unless the
 * request asks for another.
 */
public final class Continuation {

	private static final String HOSTS = "hosts";

	private Continuation() {
	}

	public static ClusterRequest of(ClusterRequest request, RuleBook book, ClusterPlan running) {
		Map<String, Object> inventory = new LinkedHashMap<>(request.inventory());
		Map<String, Object> recorded = running.record();
		if (!Built.isIn(inventory)) {
			// A user's own file never had what the advisor chose for it.
			Stream.of("formerDesign", "reportingHost")
				.filter(recorded::containsKey)
				.forEach((field) -> inventory.putIfAbsent(field, recorded.get(field)));
		}
		if (request.answers().containsKey(Derive.KEY)) {
			inventory.putAll(Hardware.of(running.inventory()).into(inventory));
		}
		String design = Objects.toString(inventory.get(Built.DESIGN), "").strip().toLowerCase(Locale.ROOT);
		if (design.equals(Built.RECOMMENDED) && Built.isIn(inventory)) {
			return request;
		}
		// A file from before the move to the full design still has the old size.
		if (design.equals(Design.SIMPLE.id()) && running.shape().design() == Design.FULL
				&& Objects.equals(inventory.get("size"), recorded.get("size"))) {
			throw new InvalidInventoryException(List
				.of(new InputError(Built.DESIGN, Messages.text("change.stays-full"), List.of(Design.FULL.id()))));
		}
		inventory.putAll(Built.of(running.shape()).toMap());
		if (design.equals(Design.FULL.id()) && running.shape().design() == Design.SIMPLE) {
			addHaproxy(inventory, running);
		}
		return new ClusterRequest(request.upgrade(book).request().answers(), inventory, null);
	}

	/**
	 * Gives HAProxy to the database hosts of both sites, unless the request places it.
	 */
	private static void addHaproxy(Map<String, Object> inventory, ClusterPlan running) {
		inventory.putIfAbsent(HOSTS, running.record().get(HOSTS));
		StatedRoles stated = StatedRoles.of(inventory);
		if (stated.hosts().stream().anyMatch((roles) -> roles.contains(Role.HAPROXY))
				|| !(stated.inventory().get(HOSTS) instanceof List<?> hosts)) {
			return;
		}
		inventory.putAll(stated.inventory());
		List<Set<Role>> former = running.shape().nodes().roles();
		inventory.put(HOSTS, IntStream.range(0, hosts.size()).mapToObj((index) -> {
			Set<Role> roles = stated.hosts().get(index).isEmpty() ? former.get(Math.min(index, former.size() - 1))
					: stated.hosts().get(index);
			Map<Object, Object> host = new LinkedHashMap<>(
					(hosts.get(index) instanceof Map<?, ?> fields) ? fields : Map.of());
			host.put(StatedRoles.FIELD,
					roles.stream()
						.map(Role::id)
						.collect(Collectors.joining("+"))
						.replace("postgresql", "postgresql+haproxy")
							+ (StatedRoles.sharesBackups(hosts.get(index)) ? "+pgbackrest" : ""));
			return host;
		}).toList());
		if (OtherSite.of(running).filter((other) -> !other.shape().single()).isPresent()
				&& inventory.get("standbyHosts") instanceof List<?> lines) {
			inventory.put("standbyHosts",
					lines.stream()
						.map((line) -> String.valueOf(line).replace("roles=postgresql", "roles=postgresql+haproxy"))
						.toList());
		}
	}

}
