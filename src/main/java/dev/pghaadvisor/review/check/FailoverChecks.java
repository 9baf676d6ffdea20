package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.MemberList;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.Shared;
import dev.pghaadvisor.review.edit.Change;
import dev.pghaadvisor.review.edit.PatroniEdits;
import dev.pghaadvisor.text.Message;

/** Checks the settings that decide how a failover goes. */
final class FailoverChecks {

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("sync-not-effective", FailoverChecks::synchronous,
			"etcd3-lock-bug", FailoverChecks::lockBug, "watchdog-off", FailoverChecks::watchdog, "timers-unsafe",
			FailoverChecks::timers, "failover-lag-extreme", FailoverChecks::lag, "sync-strict-no-spare",
			FailoverChecks::strict, "failsafe-off", FailoverChecks::failsafe, "rewind-off", FailoverChecks::rewind);

	private FailoverChecks() {
	}

	private static void synchronous(Setup setup, Verdict verdict) {
		Shared shared = setup.shared();
		boolean misspelt = !shared.at("synchronous_mode").isSet() && shared.root()
			.map()
			.keySet()
			.stream()
			.anyMatch((key) -> Level.SHARED.meant(key).equals(Optional.of("synchronous_mode")));
		if (shared.isStandbyCluster() || !verdict.given(shared.knows("synchronous_mode"), Need.SHOW_CONFIG)
				|| !verdict.given(!misspelt, Need.CAUSE)) {
			return;
		}
		if (!shared.isSynchronous()) {
			verdict.skip();
		}
		if (shared.isQuorum() && setup.versions().isBefore("patroni", 4)) {
			verdict.found(shared.at("synchronous_mode").line(), "# quorum needs Patroni 4.\nsynchronous_mode: true");
		}
		for (PatroniFile file : setup.filesOrNone()) {
			Entry commit = setup.postgresql(file, "parameters/synchronous_commit");
			Entry names = setup.postgresql(file, "parameters/synchronous_standby_names");
			if (!shared.isSynchronous() && (names.isSet() || shared.at("synchronous_mode_strict").isOn())) {
				verdict.found((names.isSet() ? names : shared.at("synchronous_mode_strict")).line(),
						"synchronous_mode: true");
			}
			// The check durability-off reports "off".
			if (shared.isSynchronous() && verdict.given(!commit.isOff(), Need.CAUSE) && commit.word().equals("local")) {
				verdict.found(commit.line(), Level.PARAMETERS.write("synchronous_commit: \"on\""));
				verdict.repair(() -> PatroniEdits.postgresql(setup, file, "parameters/synchronous_commit", "on"));
			}
		}
		setup.list()
			.filter((list) -> shared.isSynchronous() && !list.fragment()
					&& list.rows().stream().noneMatch(MemberList.Row::confirms))
			.ifPresent((list) -> verdict.found(shared.at("synchronous_mode").line(),
					"# patronictl list shows no synchronous replica. Check each replica's state and nosync tag."));
	}

	private static void lockBug(Setup setup, Verdict verdict) {
		for (PatroniFile file : verdict.given(setup.patroni(), Need.PATRONI)) {
			if (file.at("etcd3").isSet() && verdict.given(setup.versions().knows("patroni"), Need.PATRONI_VERSION)
					&& setup.versions().isBefore("patroni", 3, 0, 3)) {
				verdict.found(file.at("etcd3").line().keyOnly(), "");
			}
		}
	}

	private static void watchdog(Setup setup, Verdict verdict) {
		String corrected = "watchdog:\n  mode: required\n  device: /dev/watchdog\n  safety_margin: 5";
		PatroniTimers timers = setup.timers();
		for (PatroniFile file : verdict.given(setup.patroni(), Need.PATRONI)) {
			Entry mode = file.at("watchdog/mode");
			long margin = file.at("watchdog/safety_margin").number(5);
			if (mode.isSet() && !Set.of("require", "required", "auto", "automatic").contains(mode.word())) {
				verdict.found(mode.line(), corrected);
			}
			else if (setup.shared().knows("ttl") && setup.shared().knows("loop_wait")
					&& ((margin == -1) ? timers.ttl() / 2 : timers.ttl() - margin) < timers.loopWait()) {
				verdict.found(
						file.at("watchdog/safety_margin").or(setup.shared().at("ttl")).or(setup.shared().root()).line(),
						corrected);
			}
			else {
				List<Entry> devices = setup.companions().state("watchdog");
				devices.stream().filter(Entry::isOff).forEach((device) -> verdict.found(device.line(), corrected));
				verdict.given(mode.word().startsWith("require") || !devices.isEmpty(), Need.WATCHDOG);
			}
		}
	}

	private static void timers(Setup setup, Verdict verdict) {
		Shared shared = setup.shared();
		boolean known = verdict.given(Stream.of("ttl", "loop_wait", "retry_timeout").allMatch(shared::knows),
				Need.SHOW_CONFIG);
		if (!shared.timers().reachTheMinimums() || (known && !shared.timers().fitTheTtl())) {
			PatroniTimers fitted = fitted(shared.timers());
			verdict.found(setup.versions().isBefore("patroni", 3, 2) ? Severity.OUTAGE : Severity.HYGIENE,
					Impact.INTENT, shared.at("ttl").or(shared.at("retry_timeout")).or(shared.at("loop_wait")).line(),
					"ttl: %d\nloop_wait: %d\nretry_timeout: %d".formatted(fitted.ttl(), fitted.loopWait(),
							fitted.retryTimeout()));
			if (fitted.retryTimeout() < shared.timers().retryTimeout()) {
				verdict.cost(Message.of("cost.shorter-retry", fitted.retryTimeout(), shared.timers().retryTimeout(),
						fitted.loopWait(), fitted.loopWait() + 2L * shared.timers().retryTimeout()));
			}
			verdict.repair(() -> known ? PatroniEdits.shared(setup, "ttl", fitted.ttl())
				.and(PatroniEdits.shared(setup, "loop_wait", fitted.loopWait()))
				.and(PatroniEdits.shared(setup, "retry_timeout", fitted.retryTimeout())) : Change.NONE);
		}
	}

	/** Keeps the ttl, because a longer one delays every failover. */
	private static PatroniTimers fitted(PatroniTimers timers) {
		int ttl = Math.max(20, timers.ttl());
		int retry = Math.max(3, timers.retryTimeout());
		int loop = Math.max(1, Math.min(timers.loopWait(), Math.max(ttl / 3, ttl - 2 * retry)));
		return new PatroniTimers(ttl, loop, Math.min(retry, (ttl - loop) / 2), timers.primaryStartTimeout());
	}

	private static void lag(Setup setup, Verdict verdict) {
		Shared shared = setup.shared();
		verdict.given(shared.knows("maximum_lag_on_failover"), Need.SHOW_CONFIG);
		boolean blocks = shared.maximumLag() == 0;
		if (blocks || (shared.maximumLag() >= 1L << 30
				&& verdict.given(shared.knows("synchronous_mode"), Need.SHOW_CONFIG) && !shared.isSynchronous())) {
			verdict.because(blocks ? "cause.lag-zero" : "cause.lag-huge")
				.found(blocks ? Severity.OUTAGE : Severity.DATA_LOSS, blocks ? Impact.DOUBT : Impact.INTENT,
						shared.at("maximum_lag_on_failover").line(), "maximum_lag_on_failover: 1048576");
			verdict.repair(() -> PatroniEdits.shared(setup, "maximum_lag_on_failover", 1 << 20));
		}
	}

	private static void strict(Setup setup, Verdict verdict) {
		Shared shared = setup.shared();
		if (verdict.given(shared.knows("synchronous_mode_strict"), Need.SHOW_CONFIG) && shared.isSynchronous()
				&& shared.at("synchronous_mode_strict").isOn()
				&& verdict.given(setup.size() > 0 || setup.members().size() > 2, Need.LIST) && standbys(setup) < 2) {
			verdict.found(shared.at("synchronous_mode_strict").line(),
					"patronictl edit-config -s synchronous_mode_strict=false");
		}
	}

	private static long standbys(Setup setup) {
		return setup.list()
			.filter((list) -> !list.fragment())
			.map((list) -> list.replicas().stream().filter((row) -> !row.noSync()).count())
			.orElseGet(() -> Math.max(setup.size(), setup.members().size()) - 1
					- setup.patroni().stream().filter((file) -> file.noSync().isPresent()).count());
	}

	private static void failsafe(Setup setup, Verdict verdict) {
		Shared shared = setup.shared();
		if (setup.versions().isBefore("patroni", 3)) {
			verdict.skip();
		}
		if (setup.versions().isBefore("patroni", 3) && shared.at("failsafe_mode").isOn()) {
			verdict.found(shared.at("failsafe_mode").line(), "# failsafe_mode needs Patroni 3.");
		}
		if (!setup.versions().isBefore("patroni", 3) && verdict.given(shared.knows("failsafe_mode"), Need.SHOW_CONFIG)
				&& !shared.at("failsafe_mode").isOn()) {
			verdict.found(shared.at("failsafe_mode").or(shared.root()).line(), "failsafe_mode: true");
			verdict.repair(() -> PatroniEdits.shared(setup, "failsafe_mode", true));
		}
	}

	private static void rewind(Setup setup, Verdict verdict) {
		for (PatroniFile file : setup.filesOrNone()) {
			Entry rewind = setup.postgresql(file, "use_pg_rewind");
			Entry hints = setup.shared().at("postgresql/parameters/wal_log_hints");
			if (setup.postgresql(file, "remove_data_directory_on_diverged_timelines").isOn()) {
				continue;
			}
			if (rewind.isOff() && setup.shared().isStandbyCluster()) {
				// That keeps a standby cluster from discarding its data to match a
				// damaged source.
				verdict.skip();
			}
			else if (rewind.isOn()) {
				// Patroni 4 accepts wal_log_hints: off. PostgreSQL 18 has checksums by
				// default.
				Entry initdb = file.at("bootstrap/initdb");
				if (hints.isOff() && !setup.versions().isBefore("patroni", 4)
						&& setup.versions().isBefore("postgresql", 18)
						&& verdict.given(initdb.isSet(), Need.WHOLE_PATRONI)
						&& initdb.list().stream().noneMatch((option) -> option.text().equals("data-checksums"))) {
					verdict.found(hints.line(), Level.PARAMETERS.write("wal_log_hints: \"on\""));
				}
			}
			else if (verdict.given(setup.shared().knows("postgresql/use_pg_rewind"), Need.SHOW_CONFIG)
					&& verdict.given(file.isWhole() || rewind.isOff(), Need.WHOLE_PATRONI)) {
				verdict.found(rewind.or(setup.shared().at("postgresql")).or(setup.shared().root()).line(),
						Level.POSTGRESQL.write("use_pg_rewind: true"));
				verdict.repair(() -> PatroniEdits.postgresql(setup, file, "use_pg_rewind", "true"));
			}
		}
	}

}
