package dev.pghaadvisor.plan.inventory;

import java.util.regex.Pattern;

import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.PostgresSettings.Layer;
import dev.pghaadvisor.plan.settings.PostgresSettings.Scope;
import dev.pghaadvisor.plan.settings.PostgresSettings.Setting;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * A PostgreSQL setting that the user chose.
 *
 * @param value the value without quotes
 */
public record OwnSetting(String name, String value) {

	/**
	 * Settings that Patroni writes or depends on (docs/patroni_configuration.rst,
	 * postgresql/config.py).
	 */
	private static final Pattern PATRONIS = Pattern.compile(
			"listen_addresses|port|cluster_name|hot_standby|primary_conninfo|primary_slot_name|synchronous_standby_names|recovery_target.*|restore_command|promote_trigger_file|recovery_min_apply_delay"
					+ "|recovery_end_command|archive_cleanup_command|data_directory|(config|hba|ident|external_pid)_file|synchronized_standby_slots|sync_replication_slots");

	private static final Pattern PLAIN = Pattern.compile("[\\w.+/-]+");

	public OwnSetting {
		if (value.codePoints()
			.anyMatch((one) -> Character.isISOControl(one) || Character.getType(one) == Character.FORMAT
					|| Character.getType(one) == Character.SURROGATE || one == 0x2028 || one == 0x2029
					|| one >= 0xfffe && one <= 0xffff)) {
			throw new InvalidInputException(Message.of("field.settings.invisible", name));
		}
	}

	public static boolean isPatronis(String name) {
		return PATRONIS.matcher(name).matches();
	}

	/**
	 * Goes into each host's file wherever Patroni allows it. That value wins over the one
	 * in etcd, and is gone as soon as its line is.
	 */
	public Setting setting() {
		return new Setting(this.name, this.value, Message.of("setting.chosen"),
				PostgresSettings.ONLY_IN_DCS.contains(this.name) ? Scope.DCS : Scope.LOCAL, Layer.USER);
	}

	/** Formats a setting as a line of postgresql.conf. */
	public static String line(Object name, Object value) {
		String text = value.toString();
		return name + " = "
				+ (PLAIN.matcher(text).matches() ? text : "'" + text.replace("\\", "\\\\").replace("'", "''") + "'");
	}

}
