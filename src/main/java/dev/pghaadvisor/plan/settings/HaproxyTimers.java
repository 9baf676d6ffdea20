package dev.pghaadvisor.plan.settings;

/**
 * HAProxy's health check timers.
 *
 * @param interMs the check interval in milliseconds while the server's state is stable
 * @param fastInterMs the interval while the state is changing
 * @param downInterMs the interval while the server is down
 * @param fall the number of failed checks before a server is marked down
 * @param rise the number of successful checks before a server is marked up
 * @param checkTimeoutMs the check timeout in milliseconds, measured from when the
 * connection is established
 */
public record HaproxyTimers(int interMs, int fastInterMs, int downInterMs, int fall, int rise, int checkTimeoutMs) {

	private static final int FALL = 4;

	/** The timeout matches Keepalived's and is long enough for a busy server. */
	private static final int TIMEOUT = 3;

	/**
	 * Chooses timers that react quickly to a refused connection. HAProxy waits the full
	 * timeout for an unresponsive server, which might just be busy.
	 * @param patroni Patroni's timers, which determine how soon another host can become
	 * the leader
	 */
	public static HaproxyTimers of(PatroniTimers patroni) {
		int timeout = (patroni.earliestTakeover() - 2) / FALL;
		return new HaproxyTimers(1000, 150, 1000, FALL, 1, 1000 * Math.clamp(timeout, 1, TIMEOUT));
	}

	/** The maximum time it takes to mark a dead server down, in seconds. */
	public double slowestDown() {
		return (this.interMs + (this.fall - 1) * this.fastInterMs + this.fall * this.checkTimeoutMs) / 1000.0;
	}

}
