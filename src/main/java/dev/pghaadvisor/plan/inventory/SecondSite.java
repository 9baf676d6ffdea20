package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.Vip;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.StandbySize;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;

import org.springframework.util.ConcurrentLruCache;
import org.springframework.util.function.SingletonSupplier;

/**
 * Derives the inventory of a second site or server from the first one.
 */
final class SecondSite {

	/** Example hosts are this far from those of the first site. */
	private static final int EXAMPLE_OFFSET = 128;

	/** In the second site's inventory, the first site. Users can't enter this field. */
	private static final InventoryField<Site> FIRST = new InventoryField<>("first",
			FieldType.dependent(Map.of(), (value) -> value), (reader) -> null);

	/**
	 * Marks the anonymised copy of an inventory without standby hosts, which gets no
	 * example ones either.
	 */
	static final InventoryField<Boolean> UNKNOWN = new InventoryField<>("standbyUnknown",
			FieldType.dependent(Map.of(), (value) -> value), (reader) -> null);

	/** A search needs the same example hosts many times. */
	private static final ConcurrentLruCache<Shape, List<HostEntry>> EXAMPLES = new ConcurrentLruCache<>(64,
			(shape) -> List.copyOf(examples(shape, !shape.nodes().single())));

	private static final Supplier<Vip> EXAMPLE_VIP = SingletonSupplier.of(SecondSite::exampleVip);

	private SecondSite() {
	}

	/**
	 * The fields of an example site with a counterpart for every host, including the
	 * backup host.
	 */
	static Map<String, Object> mirrored(Shape shape) {
		List<String> lines = all(Inventory.example(shape)).stream()
			.map((host) -> host.name() + "-b " + example(host.address()))
			.toList();
		return (shape.entry() == ClientAccess.KEEPALIVED) ? Map.of(InventoryFields.STANDBY_HOSTS.id(), lines,
				InventoryFields.STANDBY_VIP.id(), exampleVip().toString())
				: Map.of(InventoryFields.STANDBY_HOSTS.id(), lines);
	}

	static boolean isSecond(Inventory inventory) {
		return inventory.values().containsKey(FIRST);
	}

	/** Returns the other site, or empty if its hosts are unknown. */
	static Optional<Site> other(Shape shape, Inventory inventory, StandbySize size) {
		if (isSecond(inventory)) {
			return inventory.find(FIRST);
		}
		List<HostEntry> given = inventory.get(InventoryFields.STANDBY_HOSTS);
		if (given.isEmpty() && (!inventory.isExample() || inventory.find(UNKNOWN).isPresent())) {
			return Optional.empty();
		}
		Topology usual = size.beside(shape.nodes());
		List<HostEntry> all = given.isEmpty() ? EXAMPLES.get(shape.forStandby(usual))
				: StandbyHosts.withRoles(shape, given);
		List<HostEntry> hosts = all.stream().filter((host) -> !isBackup(host)).toList();
		Shape second = shape.forStandby(new Topology(StandbyHosts.roles(shape, hosts)));
		Vip vip = inventory.find(InventoryFields.STANDBY_VIP).orElseGet(EXAMPLE_VIP);
		Map<InventoryField<?>, Object> values = new HashMap<>(inventory.values());
		values.put(InventoryFields.HOSTS, hosts);
		values.put(InventoryFields.STANDBY_HOSTS, all(inventory));
		values.put(InventoryFields.VIP, vip);
		values.put(InventoryFields.STANDBY_VIP, inventory.vip());
		values.put(InventoryFields.VIRTUAL_ROUTER_ID, Inventory.routerIdFor(vip));
		// Without its own backup host, the second site keeps the first one's.
		all.stream()
			.filter(SecondSite::isBackup)
			.forEach((backup) -> InventoryFields.OF_BACKUP_HOST
				.forEach((field, ofHost) -> values.compute(field, (key, old) -> backup.find(ofHost))));
		values.computeIfPresent(InventoryFields.REPORTING_HOST, (field, name) -> {
			int index = inventory.hosts().stream().map(HostEntry::name).toList().indexOf(name);
			return (second.hasReportingReplica() && index < hosts.size()
					&& second.nodes().roles().get(index).contains(Role.POSTGRESQL)) ? hosts.get(index).name() : null;
		});
		if (second.single()) {
			values.keySet()
				.removeAll(Set.of(InventoryFields.FORMER_DESIGN, InventoryFields.PROBE_THRESHOLD,
						InventoryFields.PROBE_INTERVAL_SECONDS, InventoryFields.BALANCER_CIDRS));
		}
		values.put(FIRST, new Site(shape, inventory));
		return Optional.of(new Site(second, new Inventory(values)));
	}

	/** The number of database hosts that the inventory lists for the other site. */
	static int databases(Shape shape, Inventory inventory) {
		return inventory.find(FIRST)
			.map((first) -> first.shape().nodes().databases())
			.orElseGet(() -> (int) StandbyHosts.roles(shape, inventory.get(InventoryFields.STANDBY_HOSTS))
				.stream()
				.filter((roles) -> roles.contains(Role.POSTGRESQL))
				.count());
	}

	/** The values that give an anonymised inventory a second site of the same layout. */
	static Map<InventoryField<?>, Object> anonymised(Shape shape, Inventory inventory) {
		Optional<Site> second = other(shape, inventory, StandbySize.SAME);
		if (second.isEmpty()) {
			return Map.of(UNKNOWN, Boolean.TRUE);
		}
		if (inventory.get(InventoryFields.STANDBY_HOSTS).isEmpty()) {
			return Map.of();
		}
		List<HostEntry> hosts = examples(second.get().shape(),
				!second.get().inventory().backupHost().equals(inventory.backupHost()));
		return (second.get().shape().entry() == ClientAccess.KEEPALIVED)
				? Map.of(InventoryFields.STANDBY_HOSTS, hosts, InventoryFields.STANDBY_VIP, exampleVip())
				: Map.of(InventoryFields.STANDBY_HOSTS, hosts);
	}

	static boolean isBackup(HostEntry host) {
		return StandbyHosts.BACKUP.equals(host.find(StandbyHosts.ROLES));
	}

	private static Vip exampleVip() {
		return new Vip(example(InventoryFields.EXAMPLE_VIP.address()), InventoryFields.EXAMPLE_VIP.prefix());
	}

	private static List<HostEntry> all(Inventory inventory) {
		return Stream.concat(inventory.hosts().stream(), inventory.backupHost().stream()).toList();
	}

	private static List<HostEntry> examples(Shape shape, boolean ownBackups) {
		List<HostEntry> hosts = all(Inventory.example(shape)).stream()
			.limit(shape.nodes().hosts() + (ownBackups ? 1L : 0L))
			.map((host) -> new HostEntry(Map.of(InventoryFields.HOST_NAME, new HostName(host.name() + "-b"),
					InventoryFields.HOST_ADDRESS, example(host.address()))))
			.toList();
		return StandbyHosts.withRoles(shape, hosts);
	}

	private static Ipv4Address example(Ipv4Address first) {
		return new Ipv4Address("192.0.2." + (first.lastOctet() + EXAMPLE_OFFSET));
	}

	/**
	 * Checks the second site like the first, and against it. The fields must be valid.
	 */
	static void check(Shape shape, Inventory inventory, HostSubnets subnets, FieldErrors errors) {
		List<HostEntry> hosts = inventory.get(InventoryFields.STANDBY_HOSTS);
		if (hosts.isEmpty()) {
			// Example hosts can't hold an address from another subnet.
			if (inventory.isExample() && inventory.find(InventoryFields.STANDBY_VIP)
				.filter((own) -> !own.address().value().startsWith("192.0.2."))
				.isPresent()) {
				errors.add(InventoryFields.STANDBY_HOSTS.id(), Message.of("standby.vip-without-hosts"),
						Message.of("valid.standby-line"));
			}
			return;
		}
		String vip = InventoryFields.STANDBY_VIP.id();
		Set<String> taken = new HashSet<>();
		Site site = other(shape, inventory, StandbySize.SAME).orElseThrow();
		if (shape.entry() == ClientAccess.KEEPALIVED) {
			taken.add(inventory.vip().address().value());
		}
		if (site.shape().entry() == ClientAccess.KEEPALIVED) {
			Optional<Vip> second = inventory.find(InventoryFields.STANDBY_VIP);
			if (second.isEmpty() || !taken.add(second.get().address().value())) {
				errors.add(vip, Message.of("standby.no-vip"), Message.of("valid.standby-vip"));
			}
		}
		// A member with another member's name could confirm synchronous commits in its
		// place.
		all(inventory)
			.forEach((host) -> taken.addAll(List.of(host.name().slot(), host.address().value(), host.sshTarget())));
		for (int index = 0; index < hosts.size(); index++) {
			HostEntry host = hosts.get(index);
			if (!(taken.add(host.name().slot()) && taken.add(host.address().value()) && taken.add(host.sshTarget()))) {
				errors.add(InventoryFields.STANDBY_HOSTS.id() + "[" + index + "]", Message.of("standby.taken"),
						Message.of("valid.standby-host"));
			}
		}
		if (errors.all().isEmpty()) {
			List<InputError> found = new ArrayList<>();
			new InventoryChecks(site.shape(), subnets, found).check(site.inventory());
			found.forEach((error) -> errors.all()
				.add(error.at(error.field().equals("vip") ? vip
						: error.field().replaceFirst("^hosts(\\[[0-9]+]).*", "standbyHosts$1"))));
		}
	}

}
