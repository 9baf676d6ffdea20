package dev.pghaadvisor.report.change;

import java.util.List;
import java.util.Set;

import dev.pghaadvisor.plan.settings.KnownSetting;
import dev.pghaadvisor.report.view.ClusterChange;
import dev.pghaadvisor.text.Message;

/** The settings that differ, and how site.yml applies them. */
record SettingChanges(List<Difference> all, int version) {

	/** A replica can't have less than its leader (PostgreSQL, "Hot Standby"). */
	private static final Set<String> BOUND = Set.of("max_connections", "max_worker_processes", "max_wal_senders",
			"max_prepared_transactions", "max_locks_per_transaction");

	private static final Set<String> OF_EXTENSIONS = Set.of("cron.database_name", "cron.use_background_workers",
			"pg_stat_statements.max", "timescaledb.max_background_workers");

	static SettingChanges between(Installed then, Installed now) {
		return new SettingChanges(Difference.between(then.settings(), now.settings()),
				now.plan().shape().platform().postgresql());
	}

	List<String> restarting() {
		return this.all.stream().map(Difference::what).filter(this::restarts).toList();
	}

	private boolean restarts(String name) {
		return OF_EXTENSIONS.contains(name) || KnownSetting.of(this.version)
			.stream()
			.anyMatch((known) -> known.restart() && known.name().equalsIgnoreCase(name));
	}

	List<String> lowered() {
		return moved(-1);
	}

	List<String> raised() {
		return moved(1);
	}

	private List<String> moved(int direction) {
		return this.all.stream()
			.filter((one) -> BOUND.contains(one.what())
					&& (one.then() + " " + one.now()).matches("[0-9]{1,18} [0-9]{1,18}"))
			.filter((one) -> Long.compare(Long.parseLong(one.now()), Long.parseLong(one.then())) == direction)
			.map(Difference::what)
			.toList();
	}

	List<ClusterChange.ChangedValue> values() {
		return this.all.stream()
			.map((one) -> new ClusterChange.ChangedValue(one.what(), one.then(), one.now(),
					Message.of(restarts(one.what()) ? "change.needs-restart"
							: one.what().contains(".") ? "change.needs-either" : "change.needs-reload"),
					null, null))
			.toList();
	}

}
