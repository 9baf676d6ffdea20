package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.EtcdEndpoint;
import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.SiteName;
import dev.pghaadvisor.plan.network.SshAddress;
import dev.pghaadvisor.plan.network.Vip;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.HostSlot;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.InputError;

/** Cross-field validation of an inventory. Skips fields that already have an error. */
final class InventoryChecks {

	private final Shape shape;

	private final HostSubnets subnets;

	private final List<InputError> errors;

	private final Set<String> refused = new HashSet<>();

	InventoryChecks(Shape shape, HostSubnets subnets, List<InputError> errors) {
		this.shape = shape;
		this.subnets = subnets;
		this.errors = errors;
		errors.forEach((error) -> this.refused.add(error.field()));
	}

	void check(Inventory inventory) {
		Vip vip = inventory.vip();
		List<HostEntry> hosts = inventory.hosts();
		checkExamples(vip, hosts);

		checkDuplicates(hosts);
		checkSsh(hosts);
		inventory.find(InventoryFields.REPORTING_HOST).ifPresent((name) -> checkReporting(name, hosts));
		if (this.shape.hasExistingEtcd() && sound("etcdEndpoints")) {
			checkEtcd(inventory);
		}
		if (this.shape.placement() == Placement.THREE_SITES) {
			checkSites(hosts, Role.POSTGRESQL, "a copy of the data");
			checkSites(hosts, Role.ETCD, "an etcd member");
		}

		if (this.shape.entry() == ClientAccess.KEEPALIVED && sound("vip")) {
			checkVip(vip, hosts);
		}
	}

	/** The first database host creates the cluster, so it must be able to lead. */
	private void checkReporting(HostName name, List<HostEntry> hosts) {
		List<String> replicas = IntStream.range(0, hosts.size())
			.filter((index) -> this.shape.nodes().roles().get(index).contains(Role.POSTGRESQL))
			.skip(1)
			.mapToObj((index) -> hosts.get(index).name().value())
			.toList();
		if (!replicas.contains(name.value())) {
			error("reportingHost", name + " isn't a replica of this cluster", "one of " + String.join(", ", replicas));
		}
	}

	private void checkEtcd(Inventory inventory) {
		List<EtcdEndpoint> endpoints = inventory.get(InventoryFields.ETCD_ENDPOINTS);
		if (this.shape.platform().etcdApi() == Platform.EtcdApi.V2) {
			error("etcdEndpoints",
					"This platform's Patroni can lose commits with etcd's v3 API, so it needs the bundle's own etcd",
					"no endpoints, or choose a newer platform");
		}
		else if (!inventory.isExample() && endpoints.equals(EtcdEndpoint.EXAMPLES)) {
			error("etcdEndpoints", "No host runs etcd",
					"the role etcd for 3, 5 or 7 hosts, or the endpoints of an existing etcd");
		}
		else if (endpoints.stream()
			.map(EtcdEndpoint::scheme)
			.filter((scheme) -> !scheme.isEmpty())
			.distinct()
			.count() > 1) {
			error("etcdEndpoints", "Patroni uses one protocol for all endpoints", "only http or only https endpoints");
		}
	}

	/** Rejects leftover example addresses once the user has entered a real address. */
	private void checkExamples(Vip vip, List<HostEntry> hosts) {
		if (!HostEntry.anyReal(hosts)) {
			return;
		}
		List<HostSlot> slots = this.shape.slots();
		for (int index = 0; index < hosts.size(); index++) {
			String field = "hosts[" + index + "].address";
			if (sound(field) && hosts.get(index).address().equals(slots.get(index).address())) {
				refuse(field, hosts.get(index).address() + " is an example address", "this host's own address");
			}
		}
		if (this.shape.entry() == ClientAccess.KEEPALIVED && sound("vip") && vip.equals(InventoryFields.EXAMPLE_VIP)) {
			List<Ipv4Address> holders = holders(hosts);
			refuse("vip", vip + " is an example address", "an unused address in "
					+ (holders.isEmpty() ? "the hosts' subnet" : this.subnets.of(holders, null).get(0)));
		}
	}

	private void checkDuplicates(List<HostEntry> hosts) {
		Map<String, String> names = new HashMap<>();
		Map<String, String> slots = new HashMap<>();
		Map<Ipv4Address, String> addresses = new HashMap<>();
		for (int index = 0; index < hosts.size(); index++) {
			HostEntry host = hosts.get(index);
			String name = "hosts[" + index + "].name";
			String address = "hosts[" + index + "].address";
			if (sound(name)) {
				String twin = names.putIfAbsent(host.name().value(), name);
				String sharer = slots.putIfAbsent(host.name().slot(), name);
				if (twin != null) {
					error(name, host.name() + " is already used in " + twin, "a unique name");
				}
				else if (sharer != null) {
					error(name, host.name() + " would share a replication slot with " + sharer,
							"a name that differs by more than hyphens, underscores and dots");
				}
			}
			if (sound(address)) {
				String twin = addresses.putIfAbsent(host.address(), address);
				if (twin != null) {
					error(address, host.address() + " is already used in " + twin, "a unique address");
				}
			}
		}
	}

	/**
	 * Rejects duplicate SSH addresses, which would send two hosts' files to one machine.
	 */
	private void checkSsh(List<HostEntry> hosts) {
		Map<String, String> reached = new HashMap<>();
		for (int index = 0; index < hosts.size(); index++) {
			if (hosts.get(index).sshAddress() == null && sound("hosts[" + index + "].sshAddress")) {
				reached.put(hosts.get(index).sshTarget(), "hosts[" + index + "].address");
			}
		}
		for (int index = 0; index < hosts.size(); index++) {
			String field = "hosts[" + index + "].sshAddress";
			SshAddress ssh = hosts.get(index).sshAddress();
			if (ssh != null && sound(field)) {
				String twin = reached.putIfAbsent(hosts.get(index).sshTarget(), field);
				if (twin != null) {
					error(field, ssh + " is already used in " + twin, "a unique address");
				}
			}
		}
	}

	/**
	 * Reports an error if one site has too many hosts with this role, because those hosts
	 * would fail together.
	 */
	private void checkSites(List<HostEntry> hosts, Role role, String what) {
		Map<SiteName, List<String>> taken = new HashMap<>();
		int most = this.shape.nodes().perSite(role);
		for (int index = 0; index < hosts.size(); index++) {
			String field = "hosts[" + index + "].site";
			SiteName site = hosts.get(index).site();
			if (site != null && sound(field) && this.shape.roles(index).contains(role)) {
				List<String> there = taken.computeIfAbsent(site, (first) -> new ArrayList<>());
				there.add("hosts[" + index + "].name");
				if (there.size() > most) {
					this.refused.add(field);
					error(field, site + " already has " + what + " on " + there.get(most - 1),
							(most == 1) ? "another site, so that each of the three sites has one"
									: (most == 2) ? "another site, so that no site has more than two hosts"
											: "another site, so that no site has more than %d hosts".formatted(most));
				}
			}
		}
	}

	private void checkVip(Vip vip, List<HostEntry> hosts) {
		List<Ipv4Address> holders = holders(hosts);
		boolean elsewhere = !holders.isEmpty() && holders.stream().noneMatch(vip.subnet()::contains);
		if (elsewhere) {
			error("vip", vip + " is outside the subnet of the hosts that share this virtual IP",
					"an address in the hosts' subnet, including the prefix length. Separate client networks "
							+ "aren't supported yet. Use the hosts' addresses on the client network, or let drivers or a "
							+ "load balancer find the leader");
		}
		Cidr subnet = elsewhere ? commonest(holders, vip.prefix()) : vip.subnet();
		String whose = elsewhere ? "the subnet of the other hosts" : "the subnet of the virtual IP";
		for (int index = 0; index < hosts.size(); index++) {
			String field = "hosts[" + index + "].address";
			Ipv4Address address = hosts.get(index).address();
			if (!sound(field)) {
				continue;
			}
			if (address.equals(vip.address())) {
				error("vip", vip.address() + " is already used in " + field, "an unused address");
			}
			else if (subnet.isEdge(address)) {
				error(field, address + " is the network or broadcast address of " + subnet,
						"a host address in " + subnet);
			}
			else if (canHoldVip(index) && !subnet.contains(address)) {
				error(field, address + " is outside " + subnet + ", " + whose, "an address in " + subnet);
			}
		}
	}

	/** Valid addresses of the hosts that can hold the virtual IP. */
	private List<Ipv4Address> holders(List<HostEntry> hosts) {
		return IntStream.range(0, hosts.size())
			.filter((index) -> sound("hosts[" + index + "].address") && canHoldVip(index))
			.mapToObj((index) -> hosts.get(index).address())
			.toList();
	}

	/** The most common subnet. In a tie, the first subnet is returned. */
	private static Cidr commonest(List<Ipv4Address> addresses, int prefix) {
		List<Cidr> subnets = addresses.stream().map((address) -> Cidr.of(address, prefix)).toList();
		return subnets.stream()
			.reduce((one, other) -> (Collections.frequency(subnets, other) > Collections.frequency(subnets, one))
					? other : one)
			.orElseThrow();
	}

	private boolean canHoldVip(int index) {
		return this.shape.roles(index).contains(Role.KEEPALIVED);
	}

	private void refuse(String field, String message, String valid) {
		this.refused.add(field);
		error(field, message, valid);
	}

	/** Returns whether both the field and its host are valid. */
	private boolean sound(String field) {
		return !this.refused.contains(field) && !this.refused.contains(field.split("\\.", 2)[0]);
	}

	private void error(String field, String message, String valid) {
		this.errors.add(new InputError(field, message, List.of(valid)));
	}

}
