package dev.pghaadvisor.plan;

import java.time.Duration;

import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.plan.settings.WriteLoad;

/**
 * What one site's backup repository holds at its peak, after compression.
 *
 * @param days how old the oldest backup and WAL can be
 */
public record StoredBackups(int days, int full, double fullGb, int daily, double dailyGb, double walGb) {

	/** The assumed share of the blocks that changes between two full backups. */
	public static final int CHANGED_PERCENT = 10;

	private static final double COMPRESSION = 3;

	/**
	 * pgBackRest keeps the last weekly full backup from before the retention, and expires
	 * once a day.
	 */
	public static StoredBackups of(ClusterPlan plan) {
		int days = plan.inventory().get(InventoryFields.BACKUP_RETENTION_DAYS) + 7 + 1;
		// One is being written, and a restore or an upgrade takes another.
		int full = days / 7 + 2;
		int daily = days - days / 7;
		// Without block backups, a few scattered updates make pgBackRest copy every file.
		double share = plan.shape().platform().hasBlockBackups() ? CHANGED_PERCENT / 100.0 : 1;
		double oneGb = plan.databaseGb() / COMPRESSION;
		double walGb = averageWal(plan) * Duration.ofDays(days).toSeconds() / 1024;
		return new StoredBackups(days, full, full * oneGb, daily, daily * share * oneGb, walGb / COMPRESSION);
	}

	/**
	 * The assumed MB of WAL a second, which is a tenth of the peak. A moderate load spans
	 * a factor of ten, so there the peak grows with the database's size.
	 */
	public static double averageWal(ClusterPlan plan) {
		WriteLoad load = plan.advice().answers().get(WriteLoad.CHOICE);
		double share = (load == WriteLoad.MODERATE) ? (double) plan.databaseGb() / DatabaseSize.MEDIUM.gigabytes() : 1;
		return Math.max(WriteLoad.LOW.peak(), load.peak() * Math.min(1, share)) / 10;
	}

	public double totalGb() {
		return this.fullGb + this.dailyGb + this.walGb;
	}

}
