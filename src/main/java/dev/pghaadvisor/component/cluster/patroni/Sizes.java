package dev.pghaadvisor.component.cluster.patroni;

import java.util.List;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Hardware;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.OwnSetting;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.WriteLoad;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.text.Message;

/**
 * PostgreSQL's share of a database host, in MiB and cores. The formulas come from pgtune
 * (github.com/le0pard/pgtune, configurationSlice.js), with an added memory allowance for
 * processes and vacuum.
 *
 * @param memory memory for PostgreSQL
 * @param cores cores for PostgreSQL, at least one
 * @param connections the maximum number of sessions
 * @param work the workload type
 * @param walDisk space for WAL
 * @param wantedWal {@code max_wal_size} before the disk limit applies
 * @param memoryReason explanation of {@code memory}
 * @param overrides the settings that replace the calculated sizes
 */
record Sizes(long memory, int cores, int connections, Work work, long walDisk, long wantedWal, Message memoryReason,
		PostgresSettings overrides) {

	/** PostgreSQL limits its process count to an 18-bit number (MAX_BACKENDS). */
	static final Choice.Ruled<Integer> MAX_CONNECTIONS = new Choice.Ruled<>("max-connections",
			Values.numbers(1, 0x3FFFF));

	private static final int MIN_WORK_MEM = 4;

	private static final int MAX_MAINTENANCE_WORK_MEM = 2048;

	private static final int MAX_WAL_KEEP_SIZE = 16384;

	/**
	 * Memory per PostgreSQL process in MiB, including its caches but excluding shared
	 * buffers.
	 */
	static final int CONNECTION = 10;

	/**
	 * Concurrent sorts and hashes per query, as in pgtune.
	 */
	private static final int SORTS = 3;

	static Sizes of(Advice advice, Shape shape, Inventory inventory) {
		return of(advice, shape, Hardware.of(inventory))
			.after(new PostgresSettings(inventory.ownSettings().stream().map(OwnSetting::setting).toList()));
	}

	static Sizes of(Advice advice, Shape shape, Hardware host) {
		long all = host.memoryGb() * 1024L;
		int cores = host.cores();
		boolean shared = shape.etcdOnDatabaseHosts();
		long kept = shared ? Math.min(1024, all / 4) : 0;
		Message reason = shared ? Message.of("setting.shared-buffers.beside-etcd", all / 1024, kept)
				: Message.of("setting.shared-buffers", all / 1024);
		Work work = advice.answers().get(Work.CHOICE);
		return new Sizes(all - kept, shared ? Math.max(1, cores - 1) : cores, advice.settings().value(MAX_CONNECTIONS),
				work, host.walDiskGb() * 1024L, wantedWal(advice.answers().get(WriteLoad.CHOICE), work), reason,
				new PostgresSettings(List.of()));
	}

	/** The sizes that a plan ends up with, after the user's own settings. */
	static Sizes of(ClusterPlan plan) {
		return of(plan.advice(), plan.shape(), Hardware.of(plan.inventory())).after(plan.postgres());
	}

	private Sizes after(PostgresSettings settings) {
		int sessions = settings.from(PostgresSettings.Layer.USER, "max_connections").isPresent()
				? settings.number("max_connections") : this.connections;
		return new Sizes(this.memory, this.cores, sessions, this.work, this.walDisk, this.wantedWal, this.memoryReason,
				settings);
	}

	private long unlessOverridden(String name, long megabytes) {
		return this.overrides.from(PostgresSettings.Layer.USER, name).isPresent() ? this.overrides.megabytes(name)
				: megabytes;
	}

	/**
	 * Analytics workloads use the largest max_wal_size, because bulk loads exceed the
	 * usual peak.
	 */
	private static long wantedWal(WriteLoad writeLoad, Work work) {
		return (work == Work.ANALYTICS) ? 16384 : switch (writeLoad) {
			case LOW -> 2048;
			case MODERATE -> 4096;
			case HEAVY -> 16384;
		};
	}

	long sharedBuffers() {
		return unlessOverridden("shared_buffers", this.memory / 4);
	}

	long maintenance() {
		long share = this.memory / ((this.work == Work.ANALYTICS) ? 8 : 16);
		return unlessOverridden("maintenance_work_mem", Math.clamp(share, MIN_WORK_MEM, MAX_MAINTENANCE_WORK_MEM));
	}

	/** Memory per autovacuum worker, in MiB. */
	long vacuum() {
		return unlessOverridden("autovacuum_work_mem",
				Math.clamp(this.memory / 64, MIN_WORK_MEM, MAX_MAINTENANCE_WORK_MEM));
	}

	long workMemory() {
		return unlessOverridden("work_mem",
				Math.max(MIN_WORK_MEM, (this.memory - besideWork()) / ((this.connections + workers()) * SORTS)));
	}

	/** Memory for everything except sorts and hashes, in MiB. */
	long besideWork() {
		return sharedBuffers() + maintenance() + vacuumWorkers() * vacuum() + (long) CONNECTION * this.connections;
	}

	/** Memory usage in MiB when every session and worker sorts at the same time. */
	long worst() {
		return besideWork() + (this.connections + workers()) * workMemory();
	}

	/** Returns a copy with the given amount of memory for PostgreSQL. */
	Sizes with(long memory) {
		return new Sizes(memory, this.cores, this.connections, this.work, this.walDisk, this.wantedWal,
				this.memoryReason, this.overrides);
	}

	/** Returns a copy with at most this many sessions. */
	Sizes withSessions(int most) {
		return new Sizes(this.memory, this.cores, Math.min(this.connections, most), this.work, this.walDisk,
				this.wantedWal, this.memoryReason, this.overrides);
	}

	/**
	 * Uses PostgreSQL's default of 3 workers, or more on hosts with at least 16 cores.
	 */
	int vacuumWorkers() {
		return (this.cores >= 32) ? 5 : (this.cores >= 16) ? 4 : 3;
	}

	private long workers() {
		return Math.max(8, this.cores);
	}

	long maxWal() {
		return unlessOverridden("max_wal_size", Math.min(this.wantedWal, this.walDisk / 4));
	}

	long slotKeep() {
		return this.walDisk / 2;
	}

	/**
	 * Returns wal_keep_size in MiB, normally a sixteenth of the disk and at most 1 GB. If
	 * Patroni drops the slots of offline members, the value is a quarter of the disk, up
	 * to 16 GB. The cap keeps pg_rewind fast, since pg_rewind copies all WAL (filemap.c,
	 * decide_file_action).
	 */
	long walKeep(boolean slotsOutliveMembers) {
		return slotsOutliveMembers ? Math.min(1024, this.walDisk / 16) : Math.min(MAX_WAL_KEEP_SIZE, this.walDisk / 4);
	}

	/**
	 * Returns the wal_keep_size for a rewind without an archive. The last checkpoint
	 * before a failover can be max_wal_size back, and the new leader writes on until the
	 * old one returns. It stays within the share of the WAL space that
	 * {@link PostgresInvariants} allows.
	 */
	long walKeepForRewind() {
		return Math.min(2 * maxWal(), this.walDisk * 4 / 5 - maxWal());
	}

}
