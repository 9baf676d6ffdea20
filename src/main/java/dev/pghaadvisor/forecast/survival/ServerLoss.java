package dev.pghaadvisor.forecast.survival;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Restore;
import dev.pghaadvisor.text.Message;

/** The data that is lost with the disk of a server that has no replicas. */
public enum ServerLoss {

	/** A standby server follows asynchronously. */
	LATEST_COMMITS,

	/**
	 * The bundle's backups include the WAL, except for the file that is being written.
	 */
	UNARCHIVED_WAL,

	/** The user has backups that we know nothing about. */
	SINCE_OWN_BACKUP,

	EVERYTHING;

	public static ServerLoss of(ClusterPlan plan) {
		return plan.hasStandbyServer() ? LATEST_COMMITS : alone(plan);
	}

	/** The loss of one server with the plan's backups. */
	public static ServerLoss alone(ClusterPlan plan) {
		if (plan.shape().addOns().backedUp()) {
			return UNARCHIVED_WAL;
		}
		// Config-only bundles leave the chosen backups to the user.
		return "none".equals(plan.advice().answers().options().getOrDefault("backups", "none")) ? EVERYTHING
				: SINCE_OWN_BACKUP;
	}

	/** The loss as every page states it. */
	public Message words() {
		return switch (this) {
			case LATEST_COMMITS -> Message.of("loss.latest-commits");
			case UNARCHIVED_WAL -> Message.of("unit.about", Message.of("designs.seconds", Restore.ARCHIVE_TIMEOUT));
			case SINCE_OWN_BACKUP -> Message.of("loss.since-backup");
			case EVERYTHING -> Message.of("loss.everything");
		};
	}

}
