package dev.pghaadvisor.component.patroni;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.PostgresSettings.Scope;
import dev.pghaadvisor.plan.settings.PostgresSettings.Setting;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Chosen;

/**
 * Chooses PostgreSQL's settings. Those that must be equal on all hosts go to etcd. Those
 * that depend on hardware stay in the host's file.
 */
final class PostgresTuning {

	/** Default max_worker_processes in Patroni and PostgreSQL 17. */
	private static final int WORKER_PROCESSES = 8;

	static final Choice.Ruled<BigDecimal> RANDOM_PAGE_COST = new Choice.Ruled<>("random-page-cost",
			Values.decimals(0, 1_000_000));

	/** PostgreSQL's MAX_IO_CONCURRENCY. */
	static final Choice.Ruled<Integer> EFFECTIVE_IO_CONCURRENCY = new Choice.Ruled<>("effective-io-concurrency",
			Values.numbers(0, 1000));

	/**
	 * Threshold for huge pages, in MiB of shared buffers. A page table needs 8 bytes per
	 * 4 KiB, so 200 sessions can need 1.6 GiB to map 4 GiB.
	 */
	private static final int HUGE_PAGES_FROM = 4096;

	/**
	 * Defaults are written explicitly, because a setting missing from the files would
	 * keep its old value in etcd.
	 */
	private static final String OWN = "PostgreSQL's default.";

	private final List<Setting> settings = new ArrayList<>();

	private final Advice advice;

	private final Sizes sizes;

	private final boolean slotsOutliveMembers;

	/** PostgreSQL's default. */
	private final int maintenanceIoConcurrency;

	private PostgresTuning(Advice advice, Shape shape, Inventory inventory) {
		this.advice = advice;
		this.slotsOutliveMembers = shape.platform().slotsOutliveMembers();
		this.maintenanceIoConcurrency = (shape.platform().postgresql() >= 18) ? 16 : 10;
		this.sizes = Sizes.of(advice, shape, inventory);
	}

	static List<Setting> of(Advice advice, Shape shape, Inventory inventory) {
		PostgresTuning tuning = new PostgresTuning(advice, shape, inventory);
		tuning.connections();
		tuning.replication();
		tuning.archiving(shape.addOns());
		tuning.settings.addAll(Conflicts.settings(advice));
		tuning.deadPeers();
		tuning.operation();
		tuning.memory();
		tuning.wal();
		tuning.storageAndCores();
		return List.copyOf(tuning.settings);
	}

	private void connections() {
		fromRule("max_connections", Sizes.MAX_CONNECTIONS, Scope.DCS);
		dcs("max_worker_processes", String.valueOf(Math.max(WORKER_PROCESSES, this.sizes.cores())),
				"One per core, and at least PostgreSQL's default of 8. A standby can't have fewer than its leader.");
		dcs("max_locks_per_transaction", "64",
				"PostgreSQL's default. A standby can't have a lower value than its leader.");
		dcs("max_prepared_transactions", "0", "Off, because a forgotten prepared transaction holds up vacuum.");
		dcs("idle_in_transaction_session_timeout", "1h",
				"A forgotten open transaction holds up vacuum and keeps its locks. Its session ends after an hour without a statement.");
		dcs("track_commit_timestamp", "off", "Not needed. It must be the same on every host.");
	}

	private void replication() {
		dcs("wal_level", "replica", "Enough for streaming replication.");
		dcs("wal_log_hints", "on",
				"pg_rewind needs this or data checksums. With both, it still works if one is turned off.");
		dcs("max_wal_senders", "10", "Two for each of two replicas, plus spare ones for backups and a new replica.");
		dcs("max_replication_slots", "10", "One per member, plus spare ones for backups and a new replica.");
		dcs("wal_keep_size", megabytes(this.sizes.walKeep(this.slotsOutliveMembers)), this.slotsOutliveMembers
				? "A replica that lost its slot can still catch up within this much WAL."
				: "This Patroni version drops a member's slot when the member has been away for one ttl. After that, only this setting keeps the WAL that a restarting replica needs.");
	}

	/**
	 * Detects dead clients and replicas, but turns tcp_user_timeout off. Since Linux 5.11
	 * that timeout also runs while a live peer has a zero window (commit 9d9b1ee0b2d1,
	 * "tcp: fix TCP_USER_TIMEOUT with zero window"). It would disconnect a client that
	 * pauses while reading, or a base backup that stalls.
	 */
	private void deadPeers() {
		dcs("tcp_keepalives_idle", "10",
				"With the kernel's default of two hours, sessions of a dead client would stay open.");
		dcs("tcp_keepalives_interval", "5", "Probe a silent client every 5 s.");
		dcs("tcp_keepalives_count", "3", "Close the session after three unanswered probes, 25 s in all.");
		dcs("tcp_user_timeout", "0",
				"Off, because it would also end the session of a live client that pauses while reading. If a dead client leaves data unacknowledged, the kernel gives up after about 25 s too (tcp_retries2).");
		dcs("client_connection_check_interval", "10s", "Cancel a running query if its client is gone.");
		Chosen<Integer> silence = this.advice.settings().get(PostgresSettings.REPLICATION_TIMEOUT);
		dcs("wal_sender_timeout", silence.value() + "s", silence.reason().explained());
		dcs("wal_receiver_timeout", silence.value() + "s", "Same as wal_sender_timeout.");
	}

	private void archiving(AddOns addOns) {
		dcs("archive_mode", "on", "On from the first start, because turning it on later requires a restart.");
		if (!addOns.backedUp()) {
			dcs("archive_command", "/bin/true",
					"Discards WAL, because there is no backup repository. If you have set your own command, site.yml keeps it.");
		}
	}

	private void operation() {
		dcs("password_encryption", "scram-sha-256", "Every line with a password in pg_hba.conf requires it.");
		dcs("wal_compression", "lz4", "Less WAL to write, send and replay, for little CPU time.");
		switch (this.sizes.work()) {
			case OLTP -> {
				dcs("jit", "off", "For short queries, compiling takes longer than it saves.");
				dcs("default_statistics_target", "100", OWN);
			}
			case MIXED -> {
				dcs("jit", "on", "For long queries, compiling saves more time than it takes.");
				dcs("jit_above_cost", "1000000",
						"Ten times PostgreSQL's default, so that short queries aren't compiled.");
				dcs("default_statistics_target", "100", OWN);
			}
			case ANALYTICS -> {
				dcs("jit", "on",
						"PostgreSQL's default. For queries that run for minutes, compiling saves more time than it takes.");
				dcs("jit_above_cost", "100000", OWN);
				dcs("default_statistics_target", "500",
						"Five times PostgreSQL's default, for better estimates on large tables. Planning takes longer, but there are few queries.");
			}
		}
	}

	private void memory() {
		Sizes sizes = this.sizes;
		local("shared_buffers", megabytes(sizes.sharedBuffers()),
				"A quarter of PostgreSQL's RAM (" + sizes.memoryReason() + ").");
		boolean huge = sizes.sharedBuffers() >= HUGE_PAGES_FROM;
		local("huge_pages", huge ? HugePages.WANTED : "off", huge
				? "With normal pages, each session needs a page table of up to 8 MB per 4 GB of shared buffers. 60-pg-ha-postgresql.conf reserves the huge pages. Without them, PostgreSQL starts with normal pages."
				: "Only worth it with 4 GB of shared buffers or more.");
		local("effective_cache_size", megabytes(sizes.memory() * 3 / 4),
				"Three quarters of that RAM. The planner assumes that this much data is cached.");
		local("maintenance_work_mem", megabytes(sizes.maintenance()),
				(sizes.work() == Work.ANALYTICS)
						? "An eighth of that RAM, at most 2 GB, to build indexes on large tables."
						: "A sixteenth of that RAM, at most 2 GB.");
		local("autovacuum_work_mem", megabytes(sizes.vacuum()),
				"A 64th of that RAM, at most 2 GB. Every autovacuum worker can use this much at the same time.");
		local("work_mem", megabytes(sizes.workMemory()),
				"The RAM that remains after all of that and 10 MB per connection, divided among three times the connections and workers, "
						+ "at least 4 MB.");
	}

	private void wal() {
		local("max_wal_size", megabytes(this.sizes.maxWal()),
				"Depends on the write load, at most a quarter of the WAL space.");
		local("min_wal_size", megabytes(this.sizes.maxWal() / 4), "A quarter of max_wal_size, kept for reuse.");
		local("max_slot_wal_keep_size", megabytes(this.sizes.slotKeep()),
				"Half of the WAL space. A replica that stays down loses its slot before it fills the leader's disk. You then have to rebuild it.");
	}

	private void storageAndCores() {
		fromRule("random_page_cost", RANDOM_PAGE_COST, Scope.LOCAL);
		fromRule("effective_io_concurrency", EFFECTIVE_IO_CONCURRENCY, Scope.LOCAL);
		local("maintenance_io_concurrency",
				String.valueOf(Math.max(this.maintenanceIoConcurrency,
						this.advice.settings().value(EFFECTIVE_IO_CONCURRENCY))),
				"Prefetching during WAL replay, on a replica and after a crash. At least PostgreSQL's default of %d."
					.formatted(this.maintenanceIoConcurrency));
		int cores = this.sizes.cores();
		if (cores >= 4) {
			String half = String.valueOf(Math.min(4, (cores + 1) / 2));
			boolean analytics = this.sizes.work() == Work.ANALYTICS;
			local("max_parallel_workers", String.valueOf(cores), "One per core.");
			local("max_parallel_workers_per_gather", analytics ? String.valueOf((cores + 1) / 2) : half,
					analytics ? "Half of the cores for one query, because few run at the same time."
							: "Half of the cores for one query, at most 4.");
			local("max_parallel_maintenance_workers", half, "Half of the cores for one index, at most 4.");
		}
		if (this.advice.answers().get(DatabaseSize.CHOICE) == DatabaseSize.LARGE) {
			local("autovacuum_vacuum_scale_factor", "0.05",
					"Vacuum a table when a twentieth of it has changed. With the default of a fifth, one run on a large table takes many hours.");
			local("autovacuum_vacuum_insert_scale_factor", "0.05", "The same threshold applies to inserted rows.");
		}
		if (this.sizes.vacuumWorkers() > 3) {
			local("autovacuum_max_workers", String.valueOf(this.sizes.vacuumWorkers()),
					"More than the default of 3, because there are enough cores.");
		}
	}

	private <T> void fromRule(String name, Choice.Ruled<T> choice, Scope scope) {
		Chosen<T> chosen = this.advice.settings().get(choice);
		this.settings.add(new Setting(name, chosen.value().toString(), chosen.reason().explained(), scope));
	}

	private void dcs(String name, String value, String because) {
		this.settings.add(new Setting(name, value, because, Scope.DCS));
	}

	private void local(String name, String value, String because) {
		this.settings.add(new Setting(name, value, because, Scope.LOCAL));
	}

	/** Size in the largest unit that needs no fraction. */
	private static String megabytes(long megabytes) {
		return (megabytes % 1024 == 0) ? megabytes / 1024 + "GB" : megabytes + "MB";
	}

}
