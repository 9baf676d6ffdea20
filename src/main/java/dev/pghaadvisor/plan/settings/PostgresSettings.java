package dev.pghaadvisor.plan.settings;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.text.Message;

/**
 * The PostgreSQL settings in a plan.
 *
 * @param settings the settings in output order, with no duplicate names
 */
public record PostgresSettings(List<Setting> settings) {

	/** Seconds until a leader or replica closes an inactive replication connection. */
	public static final Choice.Ruled<Integer> REPLICATION_TIMEOUT = new Choice.Ruled<>("replication-timeout",
			Values.numbers(1, 3600));

	/** Specifies whether the inventory lists libraries to preload. */
	public static final Choice.Ruled<Boolean> PRELOAD = new Choice.Ruled<>("preload", Values.ON_OFF);

	/**
	 * The unit of a plain number, for each setting that is read as a size or a time
	 * (pg_settings.unit).
	 */
	private static final Map<String, Unit> UNITS = Map.of("shared_buffers", Unit.PAGE, "maintenance_work_mem",
			Unit.KILOBYTE, "autovacuum_work_mem", Unit.KILOBYTE, "work_mem", Unit.KILOBYTE, "max_wal_size",
			Unit.MEGABYTE, "max_slot_wal_keep_size", Unit.MEGABYTE, "wal_keep_size", Unit.MEGABYTE, "min_wal_size",
			Unit.MEGABYTE, "effective_cache_size", Unit.PAGE, "max_standby_streaming_delay", Unit.MILLISECOND);

	/** Settings that Patroni ignores in a local file (docs/patroni_configuration.rst). */
	public static final Set<String> ONLY_IN_DCS = Set.of("max_connections", "max_locks_per_transaction",
			"max_worker_processes", "max_prepared_transactions", "wal_level", "track_commit_timestamp",
			"max_wal_senders", "max_replication_slots", "wal_keep_size", "wal_log_hints");

	/** Location of a setting. */
	public enum Scope {

		/**
		 * Stored in etcd, shared by all hosts and changed with {@code patronictl
		 * edit-config}.
		 */
		DCS,

		/**
		 * Stored in the host's local file, because the value depends on its hardware.
		 */
		LOCAL

	}

	/** The origin of a setting. A later layer overrides the earlier ones. */
	public enum Layer {

		/** Calculated from the answers and the hardware. */
		TUNING,

		/** Needed by a component, such as backups. */
		COMPONENT,

		/** Chosen by the user. */
		USER

	}

	/**
	 * A single PostgreSQL setting.
	 *
	 * @param name the PostgreSQL parameter name
	 * @param value the value in postgresql.conf syntax, without quotes
	 * @param because the reason for this value
	 * @param scope where the setting is stored
	 * @param layer the value's origin
	 */
	public record Setting(String name, String value, Message because, Scope scope, Layer layer) {

		public Setting(String name, String value, Message because, Scope scope) {
			this(name, value, because, scope, Layer.COMPONENT);
		}

		public Setting from(Layer origin) {
			return new Setting(this.name, this.value, this.because, this.scope, origin);
		}

		/**
		 * @throws IllegalArgumentException if the value has the wrong unit
		 */
		public Setting {
			Unit unit = UNITS.get(name);
			try {
				if (unit != null) {
					unit.read(value, unit);
				}
			}
			catch (IllegalArgumentException ex) {
				throw new IllegalArgumentException(name + ": " + ex.getMessage(), ex);
			}
		}

	}

	/**
	 * @throws IllegalArgumentException if a setting appears twice
	 */
	public PostgresSettings {
		settings = List.copyOf(settings);
		Set<String> names = new LinkedHashSet<>();
		for (Setting setting : settings) {
			if (!names.add(setting.name())) {
				throw new IllegalArgumentException(setting.name() + " is set twice");
			}
		}
	}

	/**
	 * Keeps each setting's value from the last layer that has one.
	 * @throws IllegalArgumentException if that layer has the setting twice
	 */
	public static PostgresSettings layered(List<Setting> all) {
		Map<String, Layer> last = all.stream()
			.collect(Collectors.toMap(Setting::name, Setting::layer, BinaryOperator.maxBy(Comparator.naturalOrder())));
		return new PostgresSettings(all.stream().filter((one) -> one.layer() == last.get(one.name())).toList());
	}

	/** Returns a setting, if it comes from the given layer. */
	public Optional<Setting> from(Layer layer, String name) {
		return this.settings.stream().filter((one) -> one.layer() == layer && one.name().equals(name)).findFirst();
	}

	public int number(String name) {
		return Integer.parseInt(value(name));
	}

	/** Returns a size in whole megabytes. */
	public long megabytes(String name) {
		return (long) in(Unit.MEGABYTE, name);
	}

	public double seconds(String name) {
		return in(Unit.SECOND, name);
	}

	private double in(Unit unit, String name) {
		return unit.read(value(name), Objects.requireNonNull(UNITS.get(name), name));
	}

	/** Returns the settings with the given scope, in order. */
	public List<Setting> in(Scope scope) {
		return this.settings.stream().filter((setting) -> setting.scope() == scope).toList();
	}

	/**
	 * The value of a setting.
	 * @throws IllegalArgumentException if the plan does not include the setting
	 */
	public String value(String name) {
		for (Setting setting : this.settings) {
			if (setting.name().equals(name)) {
				return setting.value();
			}
		}
		throw new IllegalArgumentException("The plan does not set " + name);
	}

}
