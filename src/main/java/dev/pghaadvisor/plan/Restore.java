package dev.pghaadvisor.plan;

import java.util.Optional;

import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/**
 * Estimates the time needed to restore a cluster from its backups. The estimate assumes
 * that the data is incompressible and that the network is the bottleneck.
 *
 * @param gigabytes size of the database
 * @param link bandwidth to the repository, in Mbit/s
 * @param copies how many hosts fetch the backup before the first commit
 * @param cloneSeconds how long commits then wait for a clone of the restored leader
 */
public record Restore(int gigabytes, int link, int copies, double cloneSeconds) {

	/** Seconds after which PostgreSQL archives a WAL file that isn't full. */
	public static final int ARCHIVE_TIMEOUT = 60;

	/**
	 * Seconds to stop and start the cluster, rounded up from the measurements in the
	 * add-ons suite (src/lab/records/results.md).
	 */
	private static final int OVERHEAD = 60;

	public Restore {
		if (gigabytes < 1 || link < 1 || copies < 1 || cloneSeconds < 0) {
			throw new IllegalArgumentException("Can't restore " + gigabytes + " GB at " + link + " Mbit/s");
		}
	}

	public Restore(int gigabytes, int link, int copies) {
		this(gigabytes, link, copies, 0);
	}

	/**
	 * Strict mode can't commit without a replica. restore.yml fetches its copy beside the
	 * leader's, while restore.sh lets it clone the leader afterwards.
	 */
	public static Restore of(ClusterPlan plan) {
		int link = plan.inventory().find(InventoryFields.BACKUP_LINK_MBIT).orElse(InventoryFields.USUAL_LINK_MBIT);
		if (!plan.synchronous().strict()) {
			return new Restore(plan.databaseGb(), link, 1);
		}
		if (plan.shape().platform().installed()) {
			return new Restore(plan.databaseGb(), link, 2);
		}
		return new Restore(plan.databaseGb(), link, 1, Rebuild.of(plan).seconds());
	}

	/**
	 * How the Ansible zip rebuilds a replica from its backups. Empty if a replica clones
	 * the leader instead, which {@link Rebuild} estimates.
	 */
	public static Optional<Restore> ofReplica(ClusterPlan plan) {
		if (!plan.shape().addOns().backedUp() || !plan.shape().platform().installed() || plan.shape().single()) {
			return Optional.empty();
		}
		return Optional.of(new Restore(plan.databaseGb(), plan.inventory().get(InventoryFields.BACKUP_LINK_MBIT), 1));
	}

	public boolean waitsForClone() {
		return this.cloneSeconds > 0;
	}

	public double minutes() {
		return (OVERHEAD + this.gigabytes * 8000.0 * this.copies / this.link + this.cloneSeconds) / 60;
	}

	/** Time until commits flow again, excluding WAL replay. */
	public Message time() {
		double minutes = minutes();
		return (minutes < 90) ? Message.of("unit.minutes", Math.round(minutes))
				: Message.of("unit.hours", Decimal.of(minutes / 60, 1));
	}

	/** Describes the result of {@link #ofReplica}. */
	public Message asRebuild() {
		return Message.of("rebuild.from-backups", this.gigabytes, time(), this.link);
	}

	/**
	 * MiB of WAL that can queue up for archiving. Replication slots retain the same WAL
	 * files, so reusing the slot limit requires no extra disk space.
	 */
	public static long queue(ClusterPlan plan) {
		return plan.inventory().walDiskGb() * 1024L / 2;
	}

}
