package dev.pghaadvisor.plan.settings;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;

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
	public static final Choice.Ruled<Boolean> PRELOAD = new Choice.Ruled<>("preload",
			Values.of(Map.of("on", true, "off", false)));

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

	/**
	 * A single PostgreSQL setting.
	 *
	 * @param name the PostgreSQL parameter name
	 * @param value the value in postgresql.conf syntax, without quotes
	 * @param because the reason for this value
	 * @param scope where the setting is stored
	 */
	public record Setting(String name, String value, String because, Scope scope) {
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
