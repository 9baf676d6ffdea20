package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.YamlKeys;
import dev.pghaadvisor.yaml.Nearest;

/** A level in Patroni's YAML, with the keys that Patroni reads there. */
enum Level {

	SHARED("", String.join(" ", YamlKeys.SHARED.keys()) + " postgresql"),

	TOP("", String.join(" ", YamlKeys.LOCAL.keys()) + " name postgresql"),

	POSTGRESQL("postgresql:",
			"listen connect_address proxy_address data_dir config_dir bin_dir bin_name pgpass authentication callbacks "
					+ "create_replica_methods create_replica_method custom_conf parameters pg_hba pg_ident recovery_conf "
					+ "pg_ctl_timeout use_pg_rewind use_slots use_unix_socket use_unix_socket_repl rewind basebackup "
					+ "remove_data_directory_on_rewind_failure remove_data_directory_on_diverged_timelines pre_promote "
					+ "before_stop database replication superuser pg_rewind"),

	BOOTSTRAP("bootstrap:", "dcs method initdb pg_hba users post_bootstrap post_init"),

	TAGS("tags:", "nofailover noloadbalance clonefrom nosync nostream replicatefrom failover_priority sync_priority"),

	/** Its keys are only those whose misspelling costs most. */
	PARAMETERS("postgresql:\n  parameters:",
			"synchronous_commit archive_mode archive_command password_encryption max_connections max_slot_wal_keep_size"),

	RESTAPI("restapi:",
			"listen connect_address authentication auth certfile keyfile keyfile_password cafile ciphers verify_client allowlist allowlist_include_members"),

	WATCHDOG("watchdog:", "mode device driver safety_margin"),

	LOGIN("", "username password");

	/** The usual PostgreSQL parameters. Patroni always ignores port and cluster_name. */
	private static final Pattern PARAMETER = Pattern
		.compile("(?:max_(?!timelines)|wal_|archive_|checkpoint_|autovacuum|ssl|log_|"
				+ "effective_|shared_|unix_socket_|hot_standby|track_)[a-z_]{0,40}|[a-z_]{0,20}work_mem|logging_collector|"
				+ "synchronous_commit|synchronous_standby_names|password_encryption|random_page_cost|min_wal_size");

	private final String heading;

	private final List<String> keys;

	Level(String heading, String keys) {
		this.heading = heading;
		this.keys = Stream.of(keys.split(" ")).filter((key) -> !key.isEmpty()).sorted().toList();
	}

	boolean reads(String key) {
		return (this == PARAMETERS)
				? this.keys.contains(key) || (PARAMETER.matcher(key).matches() && meant(key).isEmpty())
				: this.keys.contains(key);
	}

	static Optional<Level> of(String key) {
		return Stream.of(values()).filter((level) -> level != LOGIN && level.reads(key)).findFirst();
	}

	/** Finds a key within two edits. Short keys are too similar to each other. */
	Optional<String> meant(String typo) {
		return this.keys.stream()
			.filter((key) -> key.length() > 5 && Math.abs(key.length() - typo.length()) <= 2
					&& Nearest.distance(typo, key) <= 2)
			.findFirst();
	}

	/** Writes a setting at this level. */
	String write(String setting) {
		return this.heading.isEmpty() ? setting
				: this.heading + "\n" + "  ".repeat((int) this.heading.lines().count()) + setting;
	}

}
