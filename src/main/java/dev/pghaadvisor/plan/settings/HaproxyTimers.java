package dev.pghaadvisor.plan.settings;

/**
 * HAProxy's health check timers.
 *
 * @param interMs milliseconds between two checks of a server in a steady state
 * @param fastInterMs the interval while the state is changing
 * @param downInterMs the interval while the server is down
 * @param fall failed checks until it is down
 * @param rise successful checks until it is up
 * @param checkTimeoutMs milliseconds a check may take after connecting
 */
public record HaproxyTimers(int interMs, int fastInterMs, int downInterMs, int fall, int rise, int checkTimeoutMs) {

	private static final int FALL = 4;

	/** Long enough for a busy server, as with Keepalived. */
	private static final int TIMEOUT = 3;

	/**
	 * Reacts quickly to a refused connection, but gives a silent server the full timeout,
	 * because a busy server responds slowly.
	 * @param patroni the timers that say how soon another host can lead
	 */
	public static HaproxyTimers of(PatroniTimers patroni) {
		int timeout = (patroni.soonestTakeover() - 2) / FALL;
		return new HaproxyTimers(1000, 150, 1000, FALL, 1, 1000 * Math.max(1, Math.min(TIMEOUT, timeout)));
	}

	/** The longest time in seconds until a dead server is marked down. */
	public double slowestDown() {
		return (this.interMs + (this.fall - 1) * this.fastInterMs + this.fall * this.checkTimeoutMs) / 1000.0;
	}

}
