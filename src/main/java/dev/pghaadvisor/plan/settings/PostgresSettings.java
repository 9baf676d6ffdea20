package dev.pghaadvisor.plan.settings;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;

/**
 * PostgreSQL's settings as the plan chooses them.
 *
 * @param settings in the order they are written, each name once
 */
public record PostgresSettings(List<Setting> settings) {

	/** Seconds until a leader or replica closes a silent replication connection. */
	public static final Choice.Ruled<Integer> REPLICATION_TIMEOUT = new Choice.Ruled<>("replication-timeout",
			Values.numbers(1, 3600));

	/** Whether the inventory lists libraries to preload. */
	public static final Choice.Ruled<Boolean> PRELOAD = new Choice.Ruled<>("preload",
			Values.of(Map.of("on", true, "off", false)));

	/** Location of a setting. */
	public enum Scope {

		/** In etcd, equal on every host, changed with {@code patronictl edit-config}. */
		DCS,

		/** In the host's own file, because it follows from the host's hardware. */
		LOCAL

	}

	/**
	 * One setting.
	 *
	 * @param name its name in PostgreSQL
	 * @param value as postgresql.conf would hold it, without quotes
	 * @param because the reason for this value
	 * @param scope where it is kept
	 */
	public record Setting(String name, String value, String because, Scope scope) {
	}

	/**
	 * @throws IllegalArgumentException if a name is set twice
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

	/** The settings kept in that place, in order. */
	public List<Setting> in(Scope scope) {
		return this.settings.stream().filter((setting) -> setting.scope() == scope).toList();
	}

	/**
	 * The value of a setting.
	 * @throws IllegalArgumentException if the plan does not set it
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
