package dev.pghaadvisor.report;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.Hardware;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.plan.settings.WriteLoad;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.text.Message;

/**
 * Machines of one kind to order. The sizes are estimates, which docs/forecast.md
 * explains.
 */
public record Order(long count, Message kind, Message size) {

	private static final int SMALL_CORES = 2;

	private static final int SMALL_MEMORY_GB = 4;

	private static final int SMALL_DISK_GB = 20;

	private static final int DISK_STEP_GB = 50;

	private static final int COMPRESSION = 3;

	static List<Order> of(ClusterPlan plan) {
		Optional<OtherSite> other = OtherSite.of(plan);
		int sites = other.isPresent() ? 2 : 1;
		int backupHosts = other.map(OtherSite::backupHosts).orElse(1);
		int data = plan.advice().answers().get(DatabaseSize.CHOICE).gigabytes();
		Hardware host = Hardware.of(plan.inventory());
		Nodes nodes = new Nodes(Stream.concat(Stream.of(plan.shape()), other.map(OtherSite::shape).stream())
			.flatMap((shape) -> shape.nodes().roles().stream())
			.toList());
		AddOns addOns = plan.shape().addOns();
		boolean onWitness = plan.shape().backupsOnWitness();
		Message small = small(Message.of("order.ssd", SMALL_DISK_GB));
		// A restore or a major upgrade keeps the old data beside the new.
		List<Order> order = new ArrayList<>(List.of(
				of(nodes.databases(), "database",
						Message.of("order.machine", host.cores(), host.memoryGb(),
								Message.of("order.data-disks", 2 * data, host.walDiskGb()))),
				of(nodes.hosts() - nodes.databases() - nodes.dedicated(Role.HAPROXY) - (onWitness ? 1 : 0), "etcd",
						small),
				of(nodes.dedicated(Role.HAPROXY), "proxy", small)));
		if (onWitness) {
			order.add(of(1, "witness", small(Message.of("order.witness-disks", SMALL_DISK_GB, backupGb(plan, data)))));
		}
		else if (addOns.backedUp()) {
			int space = backupGb(plan, data);
			order.add(addOns.s3() ? of(1, "bucket", Message.of("order.backup-disk", sites * space))
					: of(backupHosts, "backup", small(Message.of("order.backup-disk", sites * space / backupHosts))));
		}
		return order.stream().filter((one) -> one.count > 0).toList();
	}

	private static Order of(int count, String kind, Message size) {
		return new Order(count, Message.of("order." + kind), size);
	}

	private static Message small(Message disk) {
		return Message.of("order.machine", SMALL_CORES, SMALL_MEMORY_GB, disk);
	}

	/**
	 * Each week adds a full backup, half as much in daily ones, and WAL at a tenth of the
	 * peak rate.
	 */
	private static int backupGb(ClusterPlan plan, int data) {
		int weeks = plan.inventory().get(InventoryFields.BACKUP_RETENTION_DAYS) / 7 + 2;
		double wal = plan.advice().answers().get(WriteLoad.CHOICE).peak() / 10.0 * Duration.ofDays(7).toSeconds()
				/ 1024;
		return DISK_STEP_GB * (int) Math.ceil(weeks * (1.5 * data + wal) / COMPRESSION / DISK_STEP_GB);
	}

	@Override
	public String toString() {
		return this.count + " × " + this.kind + ": " + this.size;
	}

}
