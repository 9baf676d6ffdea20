package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.edit.PatroniEdits;
import dev.pghaadvisor.review.paste.Passage;

/** Checks how PostgreSQL writes, keeps and replays WAL. */
final class PostgresChecks {

	/**
	 * An unused slot that holds back this much WAL counts as abandoned. The limit is our
	 * judgement.
	 */
	private static final int MOST_MEGABYTES = 1024;

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("durability-off", PostgresChecks::durability,
			"replica-stops-replay", PostgresChecks::replay, "slot-abandoned", PostgresChecks::abandoned,
			"slot-wal-unlimited", PostgresChecks::slots);

	private PostgresChecks() {
	}

	/** Returns whether a parameter that no file sets has its default. */
	static boolean showsAll(Setup setup, PatroniFile file, Verdict verdict) {
		return verdict.given(setup.shared().whole(), Need.SHOW_CONFIG)
				&& verdict.given(file.isWhole() || (!file.fragment() && file.container().isPresent()),
						Need.WHOLE_PATRONI)
				&& verdict.given(!setup.postgresql(file, "custom_conf").isSet()
						|| !setup.companions().of(Passage.Kind.POSTGRESQL).isEmpty(), Need.POSTGRESQL_CONF);
	}

	private static void durability(Setup setup, Verdict verdict) {
		for (PatroniFile file : setup.filesOrNone()) {
			showsAll(setup, file, verdict);
			for (String name : List.of("fsync", "full_page_writes", "synchronous_commit")) {
				Entry setting = setup.postgresql(file, "parameters/" + name);
				if (setting.isOff()) {
					verdict.because(name.equals("synchronous_commit") ? "cause.commit-unflushed" : "cause.pages-torn")
						.found(setting.line(), setting.line().text().contains("=") ? name + " = on"
								: Level.PARAMETERS.write(name + ": \"on\""));
					verdict.repair(() -> PatroniEdits.postgresql(setup, file, "parameters/" + name, "on"));
				}
			}
		}
	}

	private static void replay(Setup setup, Verdict verdict) {
		for (PatroniFile file : setup.filesOrNone()) {
			showsAll(setup, file, verdict);
			Stream.of("", "_time", "_name", "_xid", "_lsn")
				.map((kind) -> setup.postgresql(file, "recovery_conf/recovery_target" + kind))
				.filter(Entry::isSet)
				.forEach((target) -> verdict.found(target.line().keyOnly(), ""));
		}
	}

	/** Each value reads like "inactive 2048 MB reserved". */
	private static void abandoned(Setup setup, Verdict verdict) {
		verdict.given(setup.companions().state("leader_slots"), Need.STATE);
		for (Entry slot : setup.companions().state("slot[.].*")) {
			if (slot.text().endsWith(" lost") || (slot.text().matches("inactive \\d{1,12} .*")
					&& Long.parseLong(slot.text().split(" ")[1]) >= MOST_MEGABYTES)) {
				verdict.found(slot.line(), "SELECT pg_drop_replication_slot('<slot>');");
			}
		}
	}

	private static void slots(Setup setup, Verdict verdict) {
		if (setup.versions().isBefore("postgresql", 13) || setup.shared().at("postgresql/use_slots").isOff()) {
			verdict.skip();
			return;
		}
		for (PatroniFile file : setup.filesOrNone()) {
			Entry limit = setup.postgresql(file, "parameters/max_slot_wal_keep_size");
			if (limit.isSet() ? limit.number(0) == -1 : showsAll(setup, file, verdict)) {
				verdict.found(limit.or(setup.shared().at("postgresql/parameters")).or(setup.shared().root()).line(),
						"patronictl edit-config -p 'max_slot_wal_keep_size=<half of the WAL disk, such as 25GB>'");
			}
		}
	}

}
