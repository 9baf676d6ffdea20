package dev.pghaadvisor.plan;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.Flow.Party;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.HostSlot;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Role;

/** Invariants that keep hosts, addresses, ports and pg_hba.conf consistent. */
final class NetworkInvariants {

	static final List<Invariant> ALL = List.of(
			new Invariant("hosts-as-the-shape-has-them",
					"A host's roles determine which files are generated for it. A host with the wrong role would "
							+ "be missing a service.",
					NetworkInvariants::hostsMatchShape),
			new Invariant("names-and-addresses-once", "Two hosts can't share a name or an address.",
					NetworkInvariants::once),
			new Invariant("ports-mean-one-thing", "Two programs on one host can't listen on the same port.",
					NetworkInvariants::portsUnique),
			new Invariant("firewall-opens-every-port", "A component can't work if the firewall blocks its peers.",
					NetworkInvariants::everyPortOpen),
			new Invariant("firewall-opens-nothing-else", "An open port that no service uses is a security risk.",
					NetworkInvariants::nothingElseOpen),
			new Invariant("hba-covers-whom-the-firewall-lets-in",
					"The firewall and pg_hba.conf must allow the same clients to connect to PostgreSQL.",
					NetworkInvariants::hbaCovers),
			new Invariant("no-site-holds-a-majority",
					"If one site had the etcd majority or all copies of the data, losing that site would stop the"
							+ " cluster.",
					NetworkInvariants::sitesApart));

	private NetworkInvariants() {
	}

	private static String hostsMatchShape(ClusterPlan plan) {
		List<Set<Role>> wanted = plan.shape().slots().stream().map(HostSlot::roles).toList();
		List<Set<Role>> planned = plan.hosts()
			.stream()
			.map((host) -> host.roles().stream().filter((role) -> role != Role.PGBACKREST).collect(Collectors.toSet()))
			.toList();
		List<String> entries = plan.hosts().stream().map((host) -> host.name() + " " + host.address()).toList();
		List<String> named = plan.inventory()
			.hosts()
			.stream()
			.map((entry) -> entry.name() + " " + entry.address())
			.toList();
		return (wanted.equals(planned) && entries.equals(named)) ? ""
				: plan.hosts() + " do not match " + plan.shape().size();
	}

	private static String sitesApart(ClusterPlan plan) {
		if (plan.shape().placement() == Placement.TOGETHER) {
			return "";
		}
		List<String> wrong = new ArrayList<>();
		for (Role role : List.of(Role.ETCD, Role.POSTGRESQL)) {
			Map<String, Integer> counted = new HashMap<>();
			plan.with(role).forEach((host) -> counted.merge(String.valueOf(plan.site(host)), 1, Integer::sum));
			counted.forEach((site, count) -> {
				if (count > plan.shape().nodes().perSite(role)) {
					wrong.add(count + " hosts with " + role.id() + " in " + site);
				}
			});
		}
		return String.join("; ", wrong);
	}

	private static String once(ClusterPlan plan) {
		Set<String> seen = new HashSet<>();
		List<String> twice = new ArrayList<>();
		if (plan.shape().entry() == ClientAccess.KEEPALIVED) {
			seen.add(plan.inventory().vip().address().value());
		}
		for (Host host : plan.allHosts()) {
			for (String word : List.of(host.name().value(), host.address().value())) {
				if (!seen.add(word)) {
					twice.add(word);
				}
			}
		}
		return twice.isEmpty() ? "" : String.join(", ", twice) + " twice";
	}

	private static String portsUnique(ClusterPlan plan) {
		Map<Integer, Party> owners = new HashMap<>();
		List<String> twice = new ArrayList<>();
		for (Flow flow : plan.flows()) {
			Party other = owners.putIfAbsent(flow.port(), flow.to());
			if (other != null && other != flow.to()) {
				twice.add("port %d is used by both the %s and the %s".formatted(flow.port(), other.title(),
						flow.to().title()));
			}
		}
		return String.join("; ", twice);
	}

	private static String everyPortOpen(ClusterPlan plan) {
		Map<Role, Set<Integer>> listening = listening(plan);
		List<String> closed = new ArrayList<>();
		for (Host host : plan.allHosts()) {
			Set<Integer> open = PortMatrix.open(plan, host);
			for (Role role : host.roles()) {
				Set<Integer> missing = new TreeSet<>(listening.getOrDefault(role, Set.of()));
				missing.removeAll(open);
				missing.removeAll(PortMatrix.local(plan, host));
				if (!missing.isEmpty()) {
					closed.add("port %s for %s is closed on %s".formatted(missing, role.id(), host.name()));
				}
			}
		}
		return String.join("; ", closed);
	}

	private static String nothingElseOpen(ClusterPlan plan) {
		Map<Role, Set<Integer>> listening = listening(plan);
		List<String> gaps = new ArrayList<>();
		for (Host host : plan.allHosts()) {
			Set<Integer> open = PortMatrix.open(plan, host);
			open.remove(Ports.SSH);
			host.roles().forEach((role) -> open.removeAll(listening.getOrDefault(role, Set.of())));
			if (!open.isEmpty()) {
				gaps.add(open + " is open on " + host.name());
			}
		}
		return String.join("; ", gaps);
	}

	private static String hbaCovers(ClusterPlan plan) {
		List<String> gaps = new ArrayList<>();
		Set<String> lines = new TreeSet<>();
		for (HbaRule rule : plan.hba()) {
			if (rule.type().startsWith("host") && !rule.address().startsWith("127.")) {
				lines.add(rule.address());
			}
		}
		Set<String> reachable = new TreeSet<>();
		for (Flow flow : plan.flows()) {
			if (flow.port() == Ports.POSTGRESQL && flow.to() == Party.POSTGRESQL) {
				reachable.addAll(PortMatrix.networks(plan, flow.from()));
			}
		}
		OtherSite.of(plan).ifPresent((other) -> other.addresses().forEach((address) -> reachable.add(address + "/32")));
		// The leader's own connections to the VIP use the VIP as their source. These
		// connections go over loopback, so they need no firewall rule.
		String vip = plan.inventory().vip().address() + "/32";
		if (!reachable.contains(vip)) {
			lines.remove(vip);
		}
		Set<String> unlisted = new TreeSet<>(reachable);
		unlisted.removeAll(lines);
		if (!unlisted.isEmpty()) {
			gaps.add("no pg_hba line for " + unlisted);
		}
		// A role's subnet can lie inside another role's subnet.
		lines.removeAll(reachable);
		List<Cidr> networks = lines.isEmpty() ? List.of() : reachable.stream().map(Cidr::parse).toList();
		lines.removeIf((line) -> {
			Cidr part = Cidr.parse(line);
			return networks.stream().anyMatch((network) -> network.contains(part));
		});
		if (!lines.isEmpty()) {
			gaps.add("no client for " + lines);
		}
		return String.join("; ", gaps);
	}

	/** Listening ports by role. Port 0 represents VRRP, which has no port. */
	private static Map<Role, Set<Integer>> listening(ClusterPlan plan) {
		Map<Role, Set<Integer>> listening = new EnumMap<>(Role.class);
		plan.upwards()
			.forEach((part) -> part.listens(plan.shape())
				.forEach((role, ports) -> listening.computeIfAbsent(role, (first) -> new TreeSet<>()).addAll(ports)));
		return listening;
	}

}
