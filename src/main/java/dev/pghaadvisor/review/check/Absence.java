package dev.pghaadvisor.review.check;

import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.paste.Line;

/** What it costs when Patroni ignores a setting. The groups are our judgement. */
enum Absence {

	/** A callback usually moves the address that applications use. */
	WRITES(Severity.OUTAGE, Impact.DOUBT, "callbacks|on_role_change|listen|data_dir|authentication"),

	DATA(Severity.DATA_LOSS, Impact.INTENT,
			"synchronous_(mode(_strict)?|node_count|commit|standby_names)|archive_(mode|command)|watchdog|pre_promote|check_timeline|maximum_lag_on_failover|standby_cluster"),

	AVAILABILITY(Severity.OUTAGE, Impact.INTENT,
			"use_pg_rewind|use_slots|slots|failsafe_mode|ttl|loop_wait|retry_timeout|(primary|master)_st(art|op)_timeout|nofailover|nosync|failover_priority|connect_address|pg_hba|max_connections|max_slot_wal_keep_size|username|password|dcs"),

	PROTECTION(Severity.SECURITY, Impact.INTENT, "ssl|password_encryption|allowlist|verify_client|certfile"),

	LITTLE(Severity.HYGIENE, Impact.WEAK_DEFAULT, ".*");

	private final Severity severity;

	private final Impact impact;

	private final Pattern keys;

	Absence(Severity severity, Impact impact, String keys) {
		this.severity = severity;
		this.impact = impact;
		this.keys = Pattern.compile(keys);
	}

	/**
	 * A section costs as much as its worst setting, and a switch that is off costs
	 * nothing.
	 */
	static Absence of(String path, Entry wanted) {
		String key = path.substring(path.lastIndexOf('/') + 1);
		if (key.matches("parameters|postgresql|tags")) {
			return wanted.map()
				.entrySet()
				.stream()
				.map((one) -> of(one.getKey(), one.getValue()))
				.min(Comparator.naturalOrder())
				.orElse(LITTLE);
		}
		return (wanted.isOff() || wanted.at("mode").isOff()) ? LITTLE
				: Stream.of(values()).filter((one) -> one.keys.matcher(key).matches()).findFirst().orElse(LITTLE);
	}

	void report(Verdict verdict, Line line, String corrected) {
		verdict.found(this.severity, this.impact, line, corrected);
	}

}
