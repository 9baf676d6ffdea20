package dev.pghaadvisor.forecast;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.settings.WriteLoad;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Settings;

/**
 * Maximum loss of committed transactions in a failover.
 *
 * @param bytes lost WAL in bytes, or 0 if no committed transaction is lost
 * @param seconds time to write that much WAL at peak load
 * @param how an explanation of how the limit is calculated
 */
public record DataLoss(long bytes, double seconds, String how) {

	private static final long MEGABYTE = 1024 * 1024;

	/**
	 * Calculates a plan's maximum data loss: the lag allowed for promotion, plus up to
	 * one ttl of writes (Patroni, docs/replication_modes.rst).
	 */
	public static DataLoss of(ClusterPlan plan) {
		return of(plan.advice().answers(), plan.synchronous(), plan.patroni(), plan.maximumLagOnFailover());
	}

	/**
	 * Calculates the maximum data loss from the settings alone, so that sizes can be
	 * compared without an inventory.
	 */
	public static DataLoss of(Answers answers, Settings settings) {
		return of(answers, Synchronous.of(settings), PatroniTimers.of(settings),
				settings.value(ClusterPlan.MAXIMUM_LAG_ON_FAILOVER));
	}

	private static DataLoss of(Answers answers, Synchronous synchronous, PatroniTimers patroni, long lag) {
		if (synchronous.on()) {
			return new DataLoss(0, 0,
					"Except just after a change of leader, every commit is stored on a synchronous standby. Only a synchronous "
							+ "standby can be promoted. "
							+ (synchronous.strict() ? "If no standby is left, commits wait."
									: "If no standby is left, commits continue without one. In that state, no replica is promoted "
											+ "automatically."));
		}
		long rate = answers.get(WriteLoad.CHOICE).peak();
		int ttl = patroni.ttl();
		long bytes = lag + rate * MEGABYTE * ttl;
		return new DataLoss(bytes, (double) bytes / (rate * MEGABYTE),
				("maximum_lag_on_failover = %d MB plus the WAL written during ttl = %d s. This "
						+ "limit assumes a peak of %d MB/s. Under a lighter load, the same amount of WAL covers a "
						+ "longer period.")
					.formatted(lag / MEGABYTE, ttl, rate));
	}

	/** Returns whether a failover can lose committed transactions. */
	public boolean possible() {
		return this.bytes > 0;
	}

	/** The bound in MB of WAL. A bound in seconds would only hold at peak load. */
	public long megabytes() {
		return (this.bytes + MEGABYTE - 1) / MEGABYTE;
	}

}
