package dev.pghaadvisor.report.machines;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Disk;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.PlanChoices;
import dev.pghaadvisor.plan.StoredBackups;
import dev.pghaadvisor.plan.inventory.Hardware;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.report.view.Order;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.text.Message;

/** Words what to order. The sizes are estimates, which docs/forecast.md explains. */
public final class Orders {

	private static final int SMALL_CORES = 2;

	private static final int SMALL_MEMORY_GB = 4;

	private Orders() {
	}

	public static List<Order> of(ClusterPlan plan) {
		List<Order> order = new ArrayList<>(newMachines(plan).stream().map(Batch::order).toList());
		if (plan.shape().addOns().s3()) {
			order.add(new Order(1, Message.of("order.bucket"), Message.of("order.space", Disk.backupGb(plan)),
					backups(plan, 1)));
		}
		if (plan.shape().entry() == ClientAccess.CLOUD_LB && !plan.advice().answers().is("load-balancer", "existing")) {
			order.add(new Order(1 + OtherSite.of(plan).filter((other) -> !other.shape().single()).stream().count(),
					Message.of("order.balancer"), Message.of("order.from-provider"), Message.NONE));
		}
		return order;
	}

	/** What the order's sizes follow from. */
	public static List<Message> sizing(ClusterPlan plan) {
		boolean stated = plan.inventory().find(InventoryFields.DATABASE_SIZE_GB).isPresent();
		Message basis = Message.of(stated ? "order.for-your-size" : "order.for-our-size", plan.databaseGb(),
				StoredBackups.averageWal(plan));
		return Stream.of(Message.of("order.kept").when(KeptServer.of(plan).isPresent()), sites(plan), basis)
			.filter((one) -> !one.equals(Message.NONE))
			.toList();
	}

	/** Names each site's machines. */
	private static Message sites(ClusterPlan plan) {
		Map<String, List<Message>> names = Machines.of(plan)
			.stream()
			.collect(Collectors.groupingBy(ReportView.Machine::site, LinkedHashMap::new,
					Collectors.mapping((machine) -> Message.plain(machine.name()), Collectors.toList())));
		if (names.size() == 1 || plan.advice().answers().is("sites", "one")) {
			return Message.NONE;
		}
		List<Message> second = names.get(ReportView.Machine.STANDBY);
		if (second != null) {
			return Message.of("order.second-site", Message.listed(second));
		}
		return names.entrySet()
			.stream()
			.map((site) -> Message.of("order.site", site.getKey(), Message.listed(site.getValue())))
			.reduce(Message.NONE, Message::then)
			.then(Message.of("order.backups-in-one-site").when(plan.shape().addOns().backupHost()));
	}

	/** A kept server runs PostgreSQL and etcd, so it is one of the first kind. */
	private static List<Batch> newMachines(ClusterPlan plan) {
		List<Batch> all = new ArrayList<>(machines(plan, plan.shape().nodes()));
		if (KeptServer.of(plan).isPresent()) {
			all.set(0, all.get(0).oneFewer());
		}
		return all.stream().filter((one) -> one.count() > 0).toList();
	}

	public static boolean hasOwnHosts(Topology nodes, Role role) {
		return nodes.dedicated(role) > 0 && (role != Role.ETCD || !nodes.etcdOnDatabaseHosts());
	}

	/** Adds up all machines of both sites, if the first site had these nodes. */
	public static Message total(ClusterPlan plan, Topology nodes) {
		List<Batch> all = machines(plan, nodes);
		return Message.of("order.total", sum(all, (one) -> 1), sum(all, Batch::cores), sum(all, Batch::memoryGb),
				sum(all, Batch::diskGb));
	}

	private static int sum(List<Batch> all, ToIntFunction<Batch> each) {
		return all.stream().mapToInt((one) -> one.count() * each.applyAsInt(one)).sum();
	}

	private static List<Batch> machines(ClusterPlan plan, Topology first) {
		Optional<OtherSite> other = OtherSite.of(plan);
		Topology nodes = new Topology(Stream.concat(Stream.of(first), other.map((site) -> site.beside(first)).stream())
			.flatMap((site) -> site.roles().stream())
			.toList());
		Hardware host = Hardware.of(plan.inventory());
		int disk = Disk.dataGb(plan) + host.walDiskGb();
		Message parts = Message.of("order.database-parts", plan.databaseGb(), host.walDiskGb());
		boolean onWitness = plan.shape().with(first).backupsOnWitness();
		// A lone standby server has no election that a slow etcd could lose.
		int withEtcdDisk = !plan.advice().settings().value(PlanChoices.OWN_ETCD_DISK) ? 0
				: Stream.concat(Stream.of(first), other.map((site) -> site.beside(first)).stream())
					.mapToInt((site) -> site.single() ? 0 : site.etcdMembers() - site.dedicated(Role.ETCD))
					.sum();
		List<Batch> machines = new ArrayList<>(List.of(
				new Batch(withEtcdDisk, "database", host.cores(), host.memoryGb(), disk + Disk.SMALL_GB,
						Message.of("order.disk-and-ssd", disk, Disk.SMALL_GB), parts),
				new Batch(nodes.databases() - withEtcdDisk, "database", host.cores(), host.memoryGb(), disk,
						Message.of("order.disk", disk), parts),
				small(nodes.hosts() - nodes.databases() - nodes.dedicated(Role.HAPROXY) - (onWitness ? 1 : 0),
						nodes.hasWitness() ? "voter" : "etcd"),
				small(nodes.dedicated(Role.HAPROXY), "proxy")));
		if (onWitness) {
			machines.add(new Batch(1, "witness", SMALL_CORES, SMALL_MEMORY_GB, Disk.SMALL_GB + Disk.backupGb(plan),
					Message.of("order.witness-disks", Disk.SMALL_GB, Disk.backupGb(plan)), backups(plan, 1)));
		}
		else if (plan.shape().addOns().backupHost()) {
			int hosts = other.map(OtherSite::backupHosts).orElse(1);
			machines.add(new Batch(hosts, "backup", SMALL_CORES, SMALL_MEMORY_GB, Disk.backupGb(plan) / hosts,
					Message.of("order.disk", Disk.backupGb(plan) / hosts), backups(plan, hosts)));
		}
		return machines.stream().filter((one) -> one.count() > 0).toList();
	}

	private static Batch small(int count, String kind) {
		return new Batch(count, kind, SMALL_CORES, SMALL_MEMORY_GB, Disk.SMALL_GB,
				Message.of("order.ssd", Disk.SMALL_GB), Message.NONE);
	}

	/** Explains the size of one of the repositories. */
	private static Message backups(ClusterPlan plan, int repositories) {
		StoredBackups stored = StoredBackups.of(plan);
		double wal = StoredBackups.averageWal(plan);
		Message parts = Message.of("order.backup-parts", plan.inventory().get(InventoryFields.BACKUP_RETENTION_DAYS),
				stored.full(), whole(stored.fullGb()), stored.daily(), whole(stored.dailyGb()), stored.days(),
				whole(stored.walGb()));
		return Message.sentences(parts, Message.of(plan.shape().addOns().s3() ? "order.rounded-up" : "order.rest-free"),
				Message.of("order.both-sites").when(OtherSite.of(plan).isPresent() && repositories == 1),
				plan.shape().platform().hasBlockBackups()
						? Message.of("order.scattered", StoredBackups.CHANGED_PERCENT, wal)
						: Message.of("order.whole-files", wal));
	}

	private static long whole(double gigabytes) {
		return Math.max(1, Math.round(gigabytes));
	}

	private record Batch(int count, String kind, int cores, int memoryGb, int diskGb, Message disks, Message parts) {

		Batch oneFewer() {
			return new Batch(this.count - 1, this.kind, this.cores, this.memoryGb, this.diskGb, this.disks, this.parts);
		}

		Order order() {
			return new Order(this.count, Message.of("order." + this.kind),
					Message.of("order.machine", this.cores, this.memoryGb, this.disks), this.parts);
		}

	}

}
