package dev.pghaadvisor.request;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.BalancerSubnets;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.Hardware;
import dev.pghaadvisor.plan.inventory.HostRequest;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.network.InterfaceName;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.AnswerSource;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;

/**
 * Reads a request as a change to a running cluster, which keeps its layout, its answers
 * and what the advisor chose for it, unless the request asks for something else.
 */
public final class RunningClusterChange {

	private RunningClusterChange() {
	}

	public static ClusterRequest of(ClusterRequest request, Advisor advisor, ClusterPlan running) {
		InventoryRequest asked = request.inventory();
		InventoryRequest inventory = keepInterface(keepChoices(request, running), running);
		if (asked.asksForAdvice() && asked.isRecorded()) {
			return request;
		}
		Design built = running.shape().design();
		// A file from before the move to the full design still has the old size.
		if (asked.asksFor(Design.SIMPLE) && built == Design.FULL && hasSizeOf(running, asked)) {
			throw new InvalidInventoryException(List
				.of(InputError.among(Built.DESIGN, Message.of("change.stays-full"), List.of(Design.FULL.id()))));
		}
		if (asked.asksFor(Design.SIMPLE) && built == Design.SIMPLE && inventory.has(InventoryFields.FORMER_DESIGN)
				&& asked.text(Built.SIZE).startsWith(Design.FULL.id())) {
			inventory = removeHaproxy(inventory);
		}
		inventory = keepRoles(inventory, running).with(Built.of(running.shape()).toMap());
		if (asked.asksFor(Design.FULL) && built == Design.SIMPLE) {
			boolean refusedBefore = running.shape().single() || !asked.isRecorded()
					&& alone(request, advisor).filter((plan) -> plan.record().equals(running.record())).isPresent();
			inventory = refusedBefore ? inventory : addHaproxy(inventory, running);
		}
		return new ClusterRequest(answers(request, advisor, running.advice().answers()), inventory,
				running.advice().rulesVersion(), BundleKind.FULL);
	}

	private static boolean hasSizeOf(ClusterPlan running, InventoryRequest inventory) {
		return inventory.text(Built.SIZE).equals(running.shape().nodes().id());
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
		InventoryRequest asked = request.inventory();
		Map<String, Object> inventory = (asked.isRecorded() ? asked.without(Built.FIELDS) : asked).fields();
		try {
			return Optional
				.ofNullable(advisor.evaluate(request.migrated(advisor.ruleBook()).stated(), inventory).plan());
		}
		catch (InvalidInventoryException ex) {
			return Optional.empty();
		}
	}

	/** A user's own file never had the fields that the advisor filled in. */
	private static InventoryRequest keepChoices(ClusterRequest request, ClusterPlan running) {
		InventoryRequest inventory = request.inventory();
		List<InventoryField<?>> chosen = new ArrayList<>();
		if (!hasSizeOf(running, inventory)) {
			chosen.addAll(List.of(InventoryFields.FORMER_DESIGN, InventoryFields.REPORTING_HOST));
		}
		if (request.rulesVersion() == null) {
			inventory = Hardware.of(running.inventory()).into(inventory);
			chosen.add(InventoryFields.PROBE_INTERVAL_SECONDS);
		}
		if (request.rulesVersion() == null && BalancerSubnets.includeTheHosts(running.inventory())) {
			chosen.add(InventoryFields.BALANCER_CIDRS);
		}
		int used = running.hosts().size();
		if (running.inventory().find(InventoryFields.UNUSED_HOSTS).equals(Optional.of(inventory.hosts().size() - used))
				&& !inventory.statesRoles()) {
			inventory = inventory.withHosts(inventory.hosts().subList(0, used));
			chosen.add(InventoryFields.UNUSED_HOSTS);
		}
		return inventory.withDefaults(
				InventoryRequest.of(running.record()).only(chosen.stream().map(InventoryField::id).toList()).fields());
	}

	/** The running cluster's interface is the one that its hosts would find. */
	private static InventoryRequest keepInterface(InventoryRequest inventory, ClusterPlan running) {
		String typed = inventory.text(InventoryFields.INTERFACE.id()).strip();
		return (typed.isEmpty() || typed.equalsIgnoreCase(InterfaceName.AUTO.value()))
				? inventory.with(InventoryFields.INTERFACE, running.inventory().networkInterface().value()) : inventory;
	}

	/**
	 * A position no longer tells a host's roles once hosts are added, removed or
	 * reordered.
	 */
	private static InventoryRequest keepRoles(InventoryRequest inventory, ClusterPlan running) {
		// Beside hosts with roles, the spare ones would join as replicas.
		boolean keepsSpares = running.inventory().find(InventoryFields.UNUSED_HOSTS).isPresent()
				&& !inventory.statesRoles();
		InventoryRequest first = keepsSpares ? inventory : inventory.mapHosts(rolesIn(running, inventory.hosts()));
		return OtherSite.of(running)
			.map((other) -> first.mapStandbyHosts(rolesIn(other.plan(), first.standbyHosts())))
			.orElse(first);
	}

	private static UnaryOperator<HostRequest> rolesIn(ClusterPlan site, List<HostRequest> hosts) {
		List<String> listed = hosts.stream().map(HostRequest::address).toList();
		List<String> known = site.allHosts().stream().map((host) -> host.address().value()).toList();
		// A standby's own backup host follows its members.
		if (site.shape().single() || listed.equals(known) || listed.equals(known.subList(0, site.hosts().size()))) {
			return UnaryOperator.identity();
		}
		return (host) -> known.contains(host.address()) ? host.withDefaultRoles(
				Topology.ASSIGNED.stream().filter(site.allHosts().get(known.indexOf(host.address()))::has).toList())
				: host;
	}

	/** Takes back what a pending move to the full design wrote into the file. */
	private static InventoryRequest removeHaproxy(InventoryRequest inventory) {
		return inventory.without(List.of(InventoryFields.FORMER_DESIGN.id()))
			.mapHosts((host) -> host.minus(Role.HAPROXY))
			.mapStandbyHosts((host) -> host.minus(Role.HAPROXY));
	}

	/**
	 * Gives HAProxy to the database hosts of both sites, unless the request places it.
	 */
	private static InventoryRequest addHaproxy(InventoryRequest asked, ClusterPlan running) {
		InventoryRequest inventory = StatedRoles.checked(asked.has(InventoryFields.HOSTS) ? asked
				: asked.withHosts(InventoryRequest.of(running.record()).hosts()));
		List<HostRequest> hosts = inventory.hosts();
		if (hosts.isEmpty() || hosts.stream().anyMatch((host) -> host.has(Role.HAPROXY))) {
			return inventory;
		}
		List<Set<Role>> former = running.shape().nodes().roles();
		InventoryRequest first = inventory.withHosts(IntStream.range(0, hosts.size())
			.mapToObj((index) -> hosts.get(index).withDefaultRoles(former.get(Math.min(index, former.size() - 1))))
			.map(RunningClusterChange::withHaproxy)
			.toList());
		boolean standbyCluster = OtherSite.of(running).filter((other) -> !other.shape().single()).isPresent();
		return standbyCluster ? first.mapStandbyHosts(RunningClusterChange::withHaproxy) : first;
	}

	private static HostRequest withHaproxy(HostRequest host) {
		return host.has(Role.POSTGRESQL) ? host.plus(Role.HAPROXY) : host;
	}

}
