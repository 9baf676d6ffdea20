package dev.pghaadvisor.component.cluster.patroni;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.PostgresSettings.Scope;
import dev.pghaadvisor.plan.settings.PostgresSettings.Setting;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Chosen;
import dev.pghaadvisor.text.Message;

/**
 * Chooses PostgreSQL's settings. Settings that must be the same on all hosts are stored
 * in etcd. Hardware-dependent settings stay in each host's config file.
 *
 * <p>
 * That lets an administrator resize one host at a time. The memory settings follow
 * pgtune's formulas, after leaving up to 1 GB and one core for etcd. checkpoint_timeout
 * keeps its default, because a longer interval slows crash recovery. Shared settings such
 * as hot_standby_feedback are written even at their default, because an omitted one would
 * keep its old value in etcd.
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
	private static final int HUGE_PAGES_THRESHOLD = 4096;

	/**
	 * Defaults are written explicitly, because a setting missing from the files would
	 * keep its old value in etcd.
	 */
	private static final Message OWN = Message.of("setting.postgresql-default");

	private final List<Setting> settings = new ArrayList<>();

	private final Advice advice;

	private final Sizes sizes;

	private final boolean slotsOutliveMembers;

	private final boolean installed;

	private final boolean rewindsWithoutArchive;

	/** PostgreSQL's default. */
	private final int maintenanceIoConcurrency;

	/** PostgreSQL's default, which version 19 doubled. */
	private final int locksPerTransaction;

	private PostgresTuning(Advice advice, Shape shape, Inventory inventory) {
		this.advice = advice;
		this.installed = shape.platform().installed();
		this.rewindsWithoutArchive = !shape.addOns().backedUp() && !shape.single();
		this.slotsOutliveMembers = shape.platform().slotsOutliveMembers();
		this.maintenanceIoConcurrency = (shape.platform().postgresql() >= 18) ? 16 : 10;
		this.locksPerTransaction = (shape.platform().postgresql() >= 19) ? 128 : 64;
		this.sizes = Sizes.of(advice, shape, inventory);
	}

	static List<Setting> of(Advice advice, Shape shape, Inventory inventory) {
		PostgresTuning tuning = new PostgresTuning(advice, shape, inventory);
		tuning.connections();
		tuning.replication(sendersNeeded(shape, inventory));
		tuning.archiving();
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
				Message.of("setting.max-worker-processes").then(Message.of("setting.replica-workers")));
		dcs("max_locks_per_transaction", String.valueOf(this.locksPerTransaction),
				OWN.then(Message.of("setting.replica-value")));
		dcs("max_prepared_transactions", "0", Message.of("setting.max-prepared-transactions"));
		dcs("idle_in_transaction_session_timeout", "1h", Message.of("setting.idle-in-transaction"));
		dcs("track_commit_timestamp", "off", Message.of("setting.track-commit-timestamp"));
	}

	/**
	 * One sender for each replica and logical slot, and two each for a clone and a
	 * backup. A standby site can't have fewer than the leading one.
	 */
	static int sendersNeeded(Shape shape, Inventory inventory) {
		return inventory.mostDatabases(shape) - 1 + inventory.logicalSlots().size() + 4;
	}

	private void replication(int needed) {
		// A change restarts PostgreSQL, so there are only two values. The default of 10
		// is enough for seven database hosts.
		String senders = (needed <= 10) ? "10" : "40";
		dcs("wal_level", "replica", Message.of("setting.wal-level"));
		dcs("wal_log_hints", "on", Message.of("setting.wal-log-hints"));
		dcs("max_wal_senders", senders, Message.of("setting.max-wal-senders"));
		dcs("max_replication_slots", senders, Message.of("setting.max-replication-slots"));
		retainedWal();
	}

	private void retainedWal() {
		if (this.rewindsWithoutArchive
				&& this.sizes.walKeepForRewind() > this.sizes.walKeep(this.slotsOutliveMembers)) {
			dcs("wal_keep_size", megabytes(this.sizes.walKeepForRewind()), Message.of("setting.wal-for-rewind"));
			return;
		}
		dcs("wal_keep_size", megabytes(this.sizes.walKeep(this.slotsOutliveMembers)), this.slotsOutliveMembers
				? Message.of("setting.wal-keep-size") : Message.of("setting.wal-keep-size.old-patroni"));
	}

	/**
	 * Detects dead clients and replicas, but turns tcp_user_timeout off. Since Linux
	 * 5.11, that timeout also runs while a live peer has a zero window (commit
	 * 9d9b1ee0b2d1, "tcp: fix TCP_USER_TIMEOUT with zero window"). The timeout would
	 * disconnect a client that pauses while reading, or a base backup that stalls.
	 */
	private void deadPeers() {
		dcs("tcp_keepalives_idle", "10", Message.of("setting.tcp-keepalives-idle"));
		dcs("tcp_keepalives_interval", "5", Message.of("setting.tcp-keepalives-interval"));
		dcs("tcp_keepalives_count", "3", Message.of("setting.tcp-keepalives-count"));
		dcs("tcp_user_timeout", "0", Message.of("setting.tcp-user-timeout"));
		dcs("client_connection_check_interval", "10s", Message.of("setting.client-connection-check"));
		Chosen<Integer> silence = this.advice.settings().get(PostgresSettings.REPLICATION_TIMEOUT);
		dcs("wal_sender_timeout", silence.value() + "s", silence.reason().explained());
		dcs("wal_receiver_timeout", silence.value() + "s", Message.of("setting.wal-receiver-timeout"));
		// The classic mode only gains from this if a crashed leader restarts in place.
		Synchronous mode = Synchronous.of(this.advice.settings());
		if (mode.quorum() || mode.on() && PatroniTimers.of(this.advice.settings()).primaryStartTimeout() > 0) {
			local("wal_retrieve_retry_interval", "500ms", Message.of("setting.wal-retry"));
		}
	}

	private void archiving() {
		dcs("archive_mode", "on", Message.of("setting.archive-mode"));
		dcs("archive_command", "/bin/true", Message.of("setting.archive-command.none")
			.then(Message.of("setting.archive-command.own").when(this.installed)));
	}

	private void operation() {
		dcs("password_encryption", "scram-sha-256", Message.of("setting.password-encryption"));
		dcs("wal_compression", "lz4", Message.of("setting.wal-compression"));
		switch (this.sizes.work()) {
			case OLTP -> {
				dcs("jit", "off", Message.of("setting.jit.off"));
				dcs("default_statistics_target", "100", OWN);
			}
			case MIXED -> {
				dcs("jit", "on", Message.of("setting.jit.mixed"));
				dcs("jit_above_cost", "1000000", Message.of("setting.jit-above-cost"));
				dcs("default_statistics_target", "100", OWN);
			}
			case ANALYTICS -> {
				dcs("jit", "on", Message.of("setting.jit.analytics"));
				dcs("jit_above_cost", "100000", OWN);
				dcs("default_statistics_target", "500", Message.of("setting.statistics-target"));
			}
		}
	}

	private void memory() {
		Sizes sizes = this.sizes;
		local("shared_buffers", megabytes(sizes.sharedBuffers()), sizes.memoryReason());
		boolean huge = sizes.sharedBuffers() >= HUGE_PAGES_THRESHOLD;
		local("huge_pages", huge ? HugePages.WANTED : "off",
				huge ? Message.of("setting.huge-pages") : Message.of("setting.huge-pages.off"));
		local("effective_cache_size", megabytes(sizes.memory() * 3 / 4), Message.of("setting.effective-cache-size"));
		local("maintenance_work_mem", megabytes(sizes.maintenance()), (sizes.work() == Work.ANALYTICS)
				? Message.of("setting.maintenance-work-mem.analytics") : Message.of("setting.maintenance-work-mem"));
		local("autovacuum_work_mem", megabytes(sizes.vacuum()), Message.of("setting.autovacuum-work-mem"));
		local("work_mem", megabytes(sizes.workMemory()), Message.of("setting.work-mem"));
	}

	private void wal() {
		local("max_wal_size", megabytes(this.sizes.maxWal()), Message.of("setting.max-wal-size"));
		local("min_wal_size", megabytes(Math.max(32, this.sizes.maxWal() / 4)), Message.of("setting.min-wal-size"));
		local("max_slot_wal_keep_size", megabytes(this.sizes.slotKeep()), Message.of("setting.max-slot-wal-keep-size"));
	}

	private void storageAndCores() {
		fromRule("random_page_cost", RANDOM_PAGE_COST, Scope.LOCAL);
		fromRule("effective_io_concurrency", EFFECTIVE_IO_CONCURRENCY, Scope.LOCAL);
		local("maintenance_io_concurrency",
				String.valueOf(Math.max(this.maintenanceIoConcurrency,
						this.advice.settings().value(EFFECTIVE_IO_CONCURRENCY))),
				Message.of("setting.maintenance-io-concurrency", this.maintenanceIoConcurrency));
		int cores = this.sizes.cores();
		if (cores >= 4) {
			String half = String.valueOf(Math.min(4, (cores + 1) / 2));
			boolean analytics = this.sizes.work() == Work.ANALYTICS;
			local("max_parallel_workers", String.valueOf(cores), Message.of("setting.parallel-workers"));
			local("max_parallel_workers_per_gather", analytics ? String.valueOf((cores + 1) / 2) : half, analytics
					? Message.of("setting.workers-per-gather.analytics") : Message.of("setting.workers-per-gather"));
			local("max_parallel_maintenance_workers", half, Message.of("setting.maintenance-workers"));
		}
		if (this.advice.answers().get(DatabaseSize.CHOICE) == DatabaseSize.LARGE) {
			local("autovacuum_vacuum_scale_factor", "0.05", Message.of("setting.vacuum-scale-factor"));
			local("autovacuum_vacuum_insert_scale_factor", "0.05", Message.of("setting.vacuum-insert-scale-factor"));
		}
		if (this.sizes.vacuumWorkers() > 3) {
			local("autovacuum_max_workers", String.valueOf(this.sizes.vacuumWorkers()),
					Message.of("setting.autovacuum-workers"));
		}
	}

	private <T> void fromRule(String name, Choice.Ruled<T> choice, Scope scope) {
		Chosen<T> chosen = this.advice.settings().get(choice);
		this.settings.add(new Setting(name, chosen.value().toString(), chosen.reason().explained(), scope));
	}

	private void dcs(String name, String value, Message because) {
		this.settings.add(new Setting(name, value, because, Scope.DCS));
	}

	private void local(String name, String value, Message because) {
		this.settings.add(new Setting(name, value, because, Scope.LOCAL));
	}

	/** Formats a size in the largest unit that gives a whole number. */
	private static String megabytes(long megabytes) {
		return (megabytes % 1024 == 0) ? megabytes / 1024 + "GB" : megabytes + "MB";
	}

}
