package dev.pghaadvisor.forecast.survival;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.settings.WriteLoad;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.text.Message;

/**
 * Maximum loss of committed transactions in a failover.
 *
 * @param bytes lost WAL in bytes, or 0 if no committed transaction is lost
 * @param seconds time to write that much WAL at peak load
 * @param rare whether commits wait for a standby, so that a loss needs a second failure
 */
public record DataLoss(long bytes, double seconds, boolean rare) {

	private static final long MEGABYTE = 1024 * 1024;

	/**
	 * Calculates a plan's maximum data loss: the lag allowed for promotion, plus up to
	 * one ttl of writes (Patroni, docs/replication_modes.rst). Only strict mode rules it
	 * out.
	 */
	public static DataLoss of(ClusterPlan plan) {
		Synchronous mode = plan.unsafeSettings().isEmpty() ? plan.synchronous() : new Synchronous(false, 0);
		return of(mode, plan.maximumLagOnFailover(), plan.patroni().ttl(), plan.advice().answers());
	}

	public static DataLoss of(Synchronous mode, long maximumLag, int ttl, Answers answers) {
		if (mode.strict()) {
			return new DataLoss(0, 0, false);
		}
		long rate = answers.get(WriteLoad.CHOICE).peak() * MEGABYTE;
		long bytes = maximumLag + rate * ttl;
		return new DataLoss(bytes, (double) bytes / rate, mode.on());
	}

	/** Returns whether a failover can lose committed transactions. */
	public boolean possible() {
		return this.bytes > 0;
	}

	/** The bound in MB of WAL. The bound in seconds only holds at peak load. */
	public long megabytes() {
		return (this.bytes + MEGABYTE - 1) / MEGABYTE;
	}

	public long wholeSeconds() {
		return (long) Math.ceil(this.seconds);
	}

	/** The loss as every page states it. */
	public Message words() {
		if (!possible()) {
			return Message.of("loss.none");
		}
		return this.rare ? Message.of("loss.usually-none")
				: Message.of("unit.at-most", Message.of("designs.seconds", wholeSeconds()));
	}

}
