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
import dev.pghaadvisor.questionnaire.InputError.HostField;
import dev.pghaadvisor.text.Message;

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
			checkSites(hosts, Role.POSTGRESQL, "hosts.site-has-data");
			checkSites(hosts, Role.ETCD, "hosts.site-has-etcd");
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
			error("reportingHost", Message.of("field.reporting-host.no-replica", name),
					Message.of("valid.one-of", String.join(", ", replicas)));
		}
	}

	private void checkEtcd(Inventory inventory) {
		List<EtcdEndpoint> endpoints = inventory.get(InventoryFields.ETCD_ENDPOINTS);
		if (this.shape.platform().etcdApi() == Platform.EtcdApi.V2) {
			error("etcdEndpoints", Message.of("field.etcd.old-patroni"), Message.of("valid.no-endpoints"));
		}
		else if (!inventory.isExample() && endpoints.equals(EtcdEndpoint.EXAMPLES)) {
			error("etcdEndpoints", Message.of("field.etcd.missing"), Message.of("valid.etcd"));
		}
		else if (endpoints.stream()
			.map(EtcdEndpoint::scheme)
			.filter((scheme) -> !scheme.isEmpty())
			.distinct()
			.count() > 1) {
			error("etcdEndpoints", Message.of("field.etcd.mixed"), Message.of("valid.one-protocol"));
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
				refuse(field, Message.of("input.example-address", hosts.get(index).address()),
						Message.of("valid.own-address"));
			}
		}
		if (this.shape.entry() == ClientAccess.KEEPALIVED && sound("vip") && vip.equals(InventoryFields.EXAMPLE_VIP)) {
			List<Ipv4Address> holders = holders(hosts);
			refuse("vip", Message.of("input.example-address", vip),
					holders.isEmpty() ? Message.of("valid.unused-in-hosts-subnet")
							: Message.of("valid.unused-in", this.subnets.of(holders, null).get(0)));
		}
	}

	private void checkDuplicates(List<HostEntry> hosts) {
		Map<String, HostField> names = new HashMap<>();
		Map<String, HostField> slots = new HashMap<>();
		Map<Ipv4Address, HostField> addresses = new HashMap<>();
		for (int index = 0; index < hosts.size(); index++) {
			HostEntry host = hosts.get(index);
			String name = "hosts[" + index + "].name";
			String address = "hosts[" + index + "].address";
			if (sound(name)) {
				HostField twin = names.putIfAbsent(host.name().value(), new HostField(index, "name"));
				HostField sharer = slots.putIfAbsent(host.name().slot(), new HostField(index, "name"));
				if (twin != null) {
					error(name, Message.of("input.used", host.name(), twin), Message.of("valid.unique-name"));
				}
				else if (sharer != null) {
					error(name, Message.of("hosts.same-slot", host.name(), sharer), Message.of("valid.other-slot"));
				}
			}
			if (sound(address)) {
				HostField twin = addresses.putIfAbsent(host.address(), new HostField(index, "address"));
				if (twin != null) {
					error(address, Message.of("input.used", host.address(), twin), Message.of("valid.unique-address"));
				}
			}
		}
	}

	/**
	 * Rejects duplicate SSH addresses, which would send two hosts' files to one machine.
	 */
	private void checkSsh(List<HostEntry> hosts) {
		Map<String, HostField> reached = new HashMap<>();
		for (int index = 0; index < hosts.size(); index++) {
			if (hosts.get(index).sshAddress() == null && sound("hosts[" + index + "].sshAddress")) {
				reached.put(hosts.get(index).sshTarget(), new HostField(index, "address"));
			}
		}
		for (int index = 0; index < hosts.size(); index++) {
			String field = "hosts[" + index + "].sshAddress";
			SshAddress ssh = hosts.get(index).sshAddress();
			if (ssh != null && sound(field)) {
				HostField twin = reached.putIfAbsent(hosts.get(index).sshTarget(), new HostField(index, "sshAddress"));
				if (twin != null) {
					error(field, Message.of("input.used", ssh, twin), Message.of("valid.unique-address"));
				}
			}
		}
	}

	/**
	 * Reports an error if one site has too many hosts with this role, because those hosts
	 * would fail together.
	 */
	private void checkSites(List<HostEntry> hosts, Role role, String crowded) {
		Map<SiteName, List<HostField>> taken = new HashMap<>();
		int most = this.shape.nodes().perSite(role);
		for (int index = 0; index < hosts.size(); index++) {
			String field = "hosts[" + index + "].site";
			SiteName site = hosts.get(index).site();
			if (site != null && sound(field) && this.shape.roles(index).contains(role)) {
				List<HostField> there = taken.computeIfAbsent(site, (first) -> new ArrayList<>());
				there.add(new HostField(index, "name"));
				if (there.size() > most) {
					this.refused.add(field);
					error(field, Message.of(crowded, site, there.get(most - 1)),
							(most == 1) ? Message.of("valid.site.one")
									: (most == 2) ? Message.of("valid.site.two") : Message.of("valid.site.more", most));
				}
			}
		}
	}

	private void checkVip(Vip vip, List<HostEntry> hosts) {
		List<Ipv4Address> holders = holders(hosts);
		boolean elsewhere = !holders.isEmpty() && holders.stream().noneMatch(vip.subnet()::contains);
		if (elsewhere) {
			error("vip", Message.of("field.vip.outside", vip), Message.of("valid.vip-in-subnet"));
		}
		Cidr subnet = elsewhere ? commonest(holders, vip.prefix()) : vip.subnet();
		String outside = elsewhere ? "hosts.outside-others" : "hosts.outside-vip";
		for (int index = 0; index < hosts.size(); index++) {
			String field = "hosts[" + index + "].address";
			Ipv4Address address = hosts.get(index).address();
			if (!sound(field)) {
				continue;
			}
			if (address.equals(vip.address())) {
				error("vip", Message.of("input.used", vip.address(), new HostField(index, "address")),
						Message.of("valid.unused-address"));
			}
			else if (subnet.isEdge(address)) {
				error(field, Message.of("hosts.edge", address, subnet), Message.of("valid.host-address", subnet));
			}
			else if (canHoldVip(index) && !subnet.contains(address)) {
				error(field, Message.of(outside, address, subnet), Message.of("valid.address-in", subnet));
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

	private void refuse(String field, Message reason, Message valid) {
		this.refused.add(field);
		error(field, reason, valid);
	}

	/** Returns whether both the field and its host are valid. */
	private boolean sound(String field) {
		return !this.refused.contains(field) && !this.refused.contains(field.split("\\.", 2)[0]);
	}

	private void error(String field, Message reason, Message valid) {
		this.errors.add(new InputError(field, reason, List.of(valid)));
	}

}
