package dev.pghaadvisor.plan;

import java.util.Locale;

import dev.pghaadvisor.plan.inventory.InventoryFields;

/**
 * Estimates the time needed to restore a cluster from its backups. The estimate assumes
 * that the data is incompressible and that the network is the bottleneck.
 *
 * @param gigabytes size of the database
 * @param link bandwidth to the repository, in Mbit/s
 * @param copies how many hosts fetch the backup before the first commit
 */
public record Restore(int gigabytes, int link, int copies) {

	/** Seconds after which PostgreSQL archives a WAL file that isn't full. */
	public static final int ARCHIVE_TIMEOUT = 60;

	/**
	 * Seconds to stop and start the cluster, rounded up from the measurements in the
	 * add-ons suite (src/test/resources/records/results.md).
	 */
	private static final int OVERHEAD = 60;

	public Restore {
		if (gigabytes < 1 || link < 1 || copies < 1) {
			throw new IllegalArgumentException("Can't restore " + gigabytes + " GB at " + link + " Mbit/s");
		}
	}

	public static Restore of(ClusterPlan plan) {
		return new Restore(plan.databaseGb(), plan.inventory().get(InventoryFields.BACKUP_LINK_MBIT),
				plan.synchronous().strict() ? 2 : 1);
	}

	public double minutes() {
		return (OVERHEAD + this.gigabytes * 8000.0 * this.copies / this.link) / 60;
	}

	/** Time until commits flow again, excluding WAL replay. */
	public String time() {
		double minutes = minutes();
		return (minutes < 90) ? Math.round(minutes) + " min" : String.format(Locale.ROOT, "%.1f h", minutes / 60);
	}

	/**
	 * MiB of WAL that can queue up for archiving. Replication slots retain the same WAL
	 * files, so reusing the slot limit requires no extra disk space.
	 */
	public static long queue(ClusterPlan plan) {
		return plan.inventory().walDiskGb() * 1024L / 2;
	}

}
