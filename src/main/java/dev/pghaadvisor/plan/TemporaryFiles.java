package dev.pghaadvisor.plan;

import java.util.Set;

/**
 * Ends most queries that would fill the leader's disk with temporary files. Patroni only
 * reads the limit when it creates a cluster, and no change sends it to etcd, because it
 * could end queries that a running cluster relies on.
 */
public final class TemporaryFiles {

	public static final String SETTING = "temp_file_limit";

	private static final Set<String> WORKERS = Set.of("max_parallel_workers_per_gather",
			"max_parallel_maintenance_workers");

	/** PostgreSQL's default for both of those settings. */
	private static final int DEFAULT_WORKERS = 2;

	/** PostgreSQL counts the limit in kB, as a 32-bit number. */
	private static final long MOST_GB = 2047;

	private TemporaryFiles() {
	}

	/** PostgreSQL applies the limit to each process, so a query's workers share it. */
	public static String limit(ClusterPlan plan) {
		long workers = plan.postgres()
			.settings()
			.stream()
			.filter((setting) -> WORKERS.contains(setting.name()) && setting.value().matches("[0-9]{1,4}"))
			.mapToLong((setting) -> Long.parseLong(setting.value()))
			.reduce(DEFAULT_WORKERS, Math::max);
		long spareGb = Disk.dataGb(plan) - plan.databaseGb();
		return Math.clamp(spareGb / 2 / (workers + 1), 1, MOST_GB) + "GB";
	}

}
