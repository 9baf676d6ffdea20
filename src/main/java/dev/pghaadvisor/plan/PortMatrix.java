package dev.pghaadvisor.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.Flow.Party;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.text.Message;

/** Turns a plan's flows into firewall rules for one host. */
final class PortMatrix {

	private PortMatrix() {
	}

	static List<InboundRule> inbound(ClusterPlan plan, Host host) {
		Map<String, List<Flow>> byPort = new LinkedHashMap<>();
		for (Flow flow : plan.flows()) {
			if (flow.to().includes(host)) {
				byPort.computeIfAbsent(flow.protocol() + flow.port(), (port) -> new ArrayList<>()).add(flow);
			}
		}
		List<InboundRule> rules = new ArrayList<>();
		List<Host> others = plan.allHosts().stream().filter((other) -> !other.equals(host)).toList();
		byPort.values().forEach((flows) -> resolve(plan, others, flows).ifPresent(rules::add));
		for (InboundRule rule : List.copyOf(rules)) {
			Integer former = plan.formerPorts().get(rule.port());
			if (former != null) {
				rules.add(new InboundRule("tcp", former, false, rule.sources(), Message.of("port.former")));
			}
		}
		rules.addAll(beyondFlows(plan, host));
		return List.copyOf(rules);
	}

	/** The rules for your own pg_hba lines and for the other site. */
	static List<InboundRule> beyondFlows(ClusterPlan plan, Host host) {
		List<InboundRule> rules = new ArrayList<>();
		List<Cidr> own = Cidr.widest(plan.inventory()
			.get(InventoryFields.PG_HBA)
			.stream()
			.flatMap((line) -> Stream.ofNullable(line.from()))
			.toList());
		if (host.has(Role.POSTGRESQL) && !own.isEmpty()) {
			rules.add(new InboundRule("tcp", Ports.POSTGRESQL, false, own.stream().map(Cidr::toString).toList(),
					Message.of("port.own-hba")));
		}
		if (host.has(Role.POSTGRESQL)) {
			OtherSite.of(plan).ifPresent((other) -> rules.addAll(other.inbound()));
		}
		if (host.has(Role.PGBACKREST)) {
			OtherSite.of(plan).ifPresent((other) -> rules.add(other.toBackupHost()));
		}
		return List.copyOf(rules);
	}

	/** A host's open ports, with 0 for a protocol without ports. */
	static Set<Integer> open(ClusterPlan plan, Host host) {
		Set<Integer> open = new TreeSet<>();
		List<Host> others = plan.allHosts().stream().filter((other) -> !other.equals(host)).toList();
		for (Flow flow : plan.flows()) {
			if (flow.to().includes(host) && !open.contains(flow.port()) && isUsed(plan, flow.from(), others)) {
				open.add(flow.port());
			}
		}
		return open;
	}

	/**
	 * The ports of one server that only its own programs use. They have no inbound rule,
	 * but must still be closed to other machines.
	 */
	static Set<Integer> local(ClusterPlan plan, Host host) {
		Set<Integer> local = new TreeSet<>();
		if (plan.shape().single() || KeptServer.awaitedBy(plan).isPresent()) {
			plan.flows().stream().filter((flow) -> flow.to().includes(host)).forEach((flow) -> local.add(flow.port()));
			local.removeAll(open(plan, host));
		}
		return local;
	}

	/**
	 * Returns whether a party has members outside the cluster or among the other hosts.
	 */
	private static boolean isUsed(ClusterPlan plan, Party party, List<Host> others) {
		return switch (party) {
			// Every inventory has an application subnet.
			case ANYWHERE, APPLICATIONS, MONITORING -> true;
			case BALANCER -> plan.balancer() != null;
			case EVERY_HOST, POSTGRESQL, ETCD, HAPROXY, KEEPALIVED, PGBACKREST ->
				others.stream().anyMatch(party::includes);
		};
	}

	/** Merges the sources of all flows that target the same port on a host. */
	private static Optional<InboundRule> resolve(ClusterPlan plan, List<Host> others, List<Flow> flows) {
		boolean anywhere = false;
		Set<Cidr> networks = new LinkedHashSet<>();
		Set<Ipv4Address> addresses = new TreeSet<>();
		for (Flow flow : flows) {
			anywhere |= flow.from() == Party.ANYWHERE;
			networks.addAll(elsewhere(plan, flow.from()));
			others.stream().filter(flow.from()::includes).forEach((other) -> addresses.add(other.address()));
		}
		List<String> sources = new ArrayList<>();
		Cidr.widest(List.copyOf(networks)).forEach((network) -> sources.add(network.toString()));
		// nftables rejects a set that contains both a subnet and an address within that
		// subnet.
		addresses.stream()
			.filter((address) -> networks.stream().noneMatch((network) -> network.contains(address)))
			.forEach((address) -> sources.add(address.value()));
		if (!anywhere && sources.isEmpty()) {
			return Optional.empty();
		}
		Message purpose = Message.joined("; ",
				flows.stream().map((flow) -> flow.purposeOn(plan.shape().platform())).toList());
		return Optional.of(new InboundRule(flows.get(0).protocol(), flows.get(0).port(), anywhere,
				anywhere ? List.of() : sources, purpose));
	}

	/** Source subnets of a party, with each host as a /32. */
	static List<String> networks(ClusterPlan plan, Party party) {
		if (party == Party.APPLICATIONS || party == Party.BALANCER) {
			return elsewhere(plan, party).stream().map(Cidr::toString).toList();
		}
		return plan.allHosts()
			.stream()
			.filter((host) -> party.includes(host))
			.map((host) -> host.address() + "/32")
			.toList();
	}

	/** Subnets of a party outside the cluster. */
	private static List<Cidr> elsewhere(ClusterPlan plan, Party party) {
		return switch (party) {
			case APPLICATIONS -> plan.subnets().all();
			case BALANCER -> plan.subnets().probes();
			case MONITORING -> plan.inventory().get(InventoryFields.MONITORING_CIDRS);
			case ANYWHERE, EVERY_HOST, POSTGRESQL, ETCD, HAPROXY, KEEPALIVED, PGBACKREST -> List.of();
		};
	}

}
