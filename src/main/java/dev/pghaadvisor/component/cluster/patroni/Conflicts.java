package dev.pghaadvisor.component.cluster.patroni;

import java.util.List;

import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.settings.PostgresSettings.Scope;
import dev.pghaadvisor.plan.settings.PostgresSettings.Setting;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Chosen;
import dev.pghaadvisor.text.Message;

/**
 * Settings for conflicts between queries and WAL replay on a replica. Every bundle
 * includes these settings, because any reader, even a backup, can delay a failover.
 * Settings missing from the files would keep their old values in etcd.
 */
final class Conflicts {

	static final Choice.Ruled<Boolean> FEEDBACK = new Choice.Ruled<>("hot-standby-feedback", Values.ON_OFF);

	/**
	 * The maximum delay in seconds. A replica that is being promoted must not wait long
	 * for queries.
	 */
	private static final int MAX_ARCHIVE_DELAY = 5;

	private Conflicts() {
	}

	/**
	 * Without a {@code restore_command}, a replica reads WAL from its own disk after its
	 * stream breaks and before it is promoted. {@code max_standby_archive_delay} applies
	 * during that time (GetStandbyLimitTime in src/backend/storage/ipc/standby.c).
	 */
	static List<Setting> settings(Advice advice) {
		Chosen<Integer> delay = advice.settings().get(Reads.STANDBY_DELAY);
		Chosen<Boolean> feedback = advice.settings().get(FEEDBACK);
		return List.of(dcs("max_standby_streaming_delay", delay.value() + "s", delay.reason().explained()),
				dcs("max_standby_archive_delay", Math.min(delay.value(), MAX_ARCHIVE_DELAY) + "s",
						Message.of("setting.max-standby-archive-delay")),
				dcs("hot_standby_feedback", feedback.value() ? "on" : "off", feedback.reason().explained()));
	}

	private static Setting dcs(String name, String value, Message because) {
		return new Setting(name, value, because, Scope.DCS);
	}

}
