package dev.pghaadvisor.request;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.BalancerSubnets;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.Hardware;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.network.InterfaceName;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.AnswerSource;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/**
 * Reads a request as a change to a running cluster, which keeps its layout, its answers
 * and what the advisor chose for it, unless the request asks for something else.
 */
public final class Continuation {

	private static final String HOSTS = "hosts";

	private Continuation() {
	}

	public static ClusterRequest of(ClusterRequest request, Advisor advisor, ClusterPlan running) {
		Map<String, Object> inventory = new LinkedHashMap<>(request.inventory());
		Map<String, Object> recorded = running.record();
		keepChoices(request, running, inventory);
		keepInterface(running.inventory().networkInterface(), inventory);
		String design = Objects.toString(inventory.get(Built.DESIGN), "").strip().toLowerCase(Locale.ROOT);
		if (design.equals(Built.RECOMMENDED) && Built.isIn(inventory)) {
			return request;
		}
		// A file from before the move to the full design still has the old size.
		if (design.equals(Design.SIMPLE.id()) && running.shape().design() == Design.FULL
				&& Objects.equals(inventory.get(Built.SIZE), recorded.get(Built.SIZE))) {
			throw new InvalidInventoryException(List
				.of(InputError.among(Built.DESIGN, Message.of("change.stays-full"), List.of(Design.FULL.id()))));
		}
		if (design.equals(Design.SIMPLE.id()) && running.shape().design() == Design.SIMPLE
				&& inventory.containsKey(InventoryFields.FORMER_DESIGN.id())
				&& String.valueOf(inventory.get(Built.SIZE)).startsWith(Design.FULL.id())) {
			removeHaproxy(inventory);
		}
		RunningRoles.addTo(inventory, running);
		inventory.putAll(Built.of(running.shape()).toMap());
		if (design.equals(Design.FULL.id()) && running.shape().design() == Design.SIMPLE) {
			if (running.shape().single() || !Built.isIn(request.inventory())
					&& alone(request, advisor).filter((plan) -> plan.record().equals(recorded)).isPresent()) {
				// The same wish didn't get HAProxy when the cluster was built.
				inventory.put(Built.DESIGN, Design.SIMPLE.id());
			}
			else {
				addHaproxy(inventory, running);
			}
		}
		return new ClusterRequest(answers(request, advisor, running.advice().answers()), inventory,
				running.advice().rulesVersion());
	}

	/** Omitted answers would be derived differently for a running cluster. */
	private static Map<String, String> answers(ClusterRequest request, Advisor advisor, Answers recorded) {
		Map<String, String> answers = new LinkedHashMap<>(recorded.options());
		answers.putAll(recorded.unusual());
		Map<String, String> stated = new LinkedHashMap<>(request.migrated(advisor.ruleBook()).stated());
		if (request.rulesVersion() == null && stated.entrySet()
			.stream()
			.anyMatch((one) -> !one.getValue().equals(answers.getOrDefault(one.getKey(), one.getValue())))) {
			// The rest of the request can overrule an answer, now as it did then.
			alone(request, advisor).ifPresent((plan) -> plan.advice()
				.answers()
				.all()
				.stream()
				.filter((one) -> one.source() != AnswerSource.GIVEN && one.source() != AnswerSource.ASSUMED
						&& recorded.is(one.question().id(), one.option().id()))
				.forEach((one) -> stated.remove(one.question().id())));
		}
		answers.putAll(stated);
		return answers;
	}

	/** The plan that the request would get if no cluster were running. */
	private static Optional<ClusterPlan> alone(ClusterRequest request, Advisor advisor) {
		Map<String, Object> inventory = new LinkedHashMap<>(request.inventory());
		if (Built.isIn(inventory)) {
			inventory.keySet().removeAll(Built.FIELDS);
		}
		try {
			return Optional
				.ofNullable(advisor.evaluate(request.migrated(advisor.ruleBook()).stated(), inventory).plan());
		}
		catch (InvalidInventoryException ex) {
			return Optional.empty();
		}
	}

	/** A user's own file never had the fields that the advisor filled in. */
	private static void keepChoices(ClusterRequest request, ClusterPlan running, Map<String, Object> inventory) {
		Map<String, Object> recorded = running.record();
		List<InventoryField<?>> chosen = new ArrayList<>();
		if (!Objects.equals(inventory.get(Built.SIZE), recorded.get(Built.SIZE))) {
			chosen.addAll(List.of(InventoryFields.FORMER_DESIGN, InventoryFields.REPORTING_HOST));
		}
		if (request.rulesVersion() == null) {
			inventory.putAll(Hardware.of(running.inventory()).into(inventory));
			chosen.add(InventoryFields.PROBE_INTERVAL_SECONDS);
		}
		if (request.rulesVersion() == null && BalancerSubnets.includeTheHosts(running.inventory())) {
			chosen.add(InventoryFields.BALANCER_CIDRS);
		}
		int used = running.hosts().size();
		if (inventory.get(HOSTS) instanceof List<?> hosts
				&& running.inventory().find(InventoryFields.UNUSED_HOSTS).equals(Optional.of(hosts.size() - used))
				&& StatedRoles.of(inventory).hosts().stream().allMatch(Set::isEmpty)) {
			inventory.put(HOSTS, hosts.subList(0, used));
			chosen.add(InventoryFields.UNUSED_HOSTS);
		}
		chosen.stream()
			.map(InventoryField::id)
			.filter(recorded::containsKey)
			.forEach((field) -> inventory.putIfAbsent(field, recorded.get(field)));
	}

	/** The running cluster's interface is the one that its hosts would find. */
	private static void keepInterface(InterfaceName running, Map<String, Object> inventory) {
		String field = InventoryFields.INTERFACE.id();
		String typed = Objects.toString(inventory.get(field), "").strip();
		if (typed.isEmpty() || typed.equalsIgnoreCase(InterfaceName.AUTO.value())) {
			inventory.put(field, running.value());
		}
	}

	/** Takes back what a pending move to the full design wrote into the file. */
	private static void removeHaproxy(Map<String, Object> inventory) {
		inventory.remove(InventoryFields.FORMER_DESIGN.id());
		for (String field : List.of(HOSTS, InventoryFields.STANDBY_HOSTS.id())) {
			if (inventory.get(field) instanceof List<?> hosts) {
				inventory.put(field, hosts.stream().map(Continuation::withoutHaproxy).toList());
			}
		}
	}

	private static Object withoutHaproxy(Object host) {
		if (host instanceof Map<?, ?> fields && fields.get(StatedRoles.FIELD) instanceof List<?> roles) {
			Map<Object, Object> changed = new LinkedHashMap<>(fields);
			changed.put(StatedRoles.FIELD, roles.stream().filter((role) -> !Role.HAPROXY.id().equals(role)).toList());
			return changed;
		}
		return (host instanceof String line) ? line.replace("+haproxy", "") : host;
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
