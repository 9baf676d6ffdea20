package dev.pghaadvisor.plan.settings;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Settings;

/**
 * Patroni's timers, all in seconds. The plan's invariants check that the timers are
 * consistent.
 *
 * @param ttl how long the leader key lives without being renewed
 * @param loopWait the longest sleep between two checks of the cluster
 * @param retryTimeout how long Patroni retries etcd and PostgreSQL operations before
 * giving up
 * @param primaryStartTimeout the time allowed for a crashed leader to restart in place,
 * or 0 to fail over immediately
 */
public record PatroniTimers(int ttl, int loopWait, int retryTimeout, int primaryStartTimeout) {

	/** Maximum value for any timer. */
	private static final int DAY = 24 * 3600;

	public static final Choice.Ruled<Integer> TTL = seconds("ttl", 20);

	public static final Choice.Ruled<Integer> LOOP_WAIT = seconds("loop-wait", 1);

	public static final Choice.Ruled<Integer> RETRY_TIMEOUT = seconds("retry-timeout", 3);

	public static final Choice.Ruled<Integer> PRIMARY_START_TIMEOUT = seconds("primary-start-timeout", 0);

	/** Declares a timer setting with the minimum that Patroni accepts. */
	private static Choice.Ruled<Integer> seconds(String id, int least) {
		return new Choice.Ruled<>(id, Values.numbers(least, DAY));
	}

	/**
	 * Shortest time from a leader's failure to a takeover, in seconds. The leader key
	 * might have been renewed up to one loop before the failure.
	 */
	public int earliestTakeover() {
		return this.ttl - this.loopWait;
	}

	/**
	 * Returns the timers that Patroni uses. Since 3.2, it raises values below its
	 * minimums, then shortens the loop and the retries until both fit into the ttl
	 * (Patroni, config.py, _validate_and_adjust_timeouts).
	 */
	public PatroniTimers corrected() {
		int lease = Math.max(20, this.ttl);
		int retry = Math.min(Math.max(3, this.retryTimeout), (lease - 1) / 2);
		int loop = (retry < this.retryTimeout) ? 1 : Math.min(Math.max(1, this.loopWait), lease - 2 * retry);
		return new PatroniTimers(lease, loop, retry, this.primaryStartTimeout);
	}

	/** Returns whether a loop and two retries end before the leader key expires. */
	public boolean fitTheTtl() {
		return this.loopWait + 2L * this.retryTimeout <= this.ttl;
	}

	/** Returns whether Patroni accepts each timer as it is. */
	public boolean reachTheMinimums() {
		return this.ttl >= 20 && this.retryTimeout >= 3 && this.loopWait >= 1;
	}

	/** The timers chosen by the rules. */
	public static PatroniTimers of(Settings settings) {
		return new PatroniTimers(settings.value(TTL), settings.value(LOOP_WAIT), settings.value(RETRY_TIMEOUT),
				settings.value(PRIMARY_START_TIMEOUT));
	}

}
