package dev.pghaadvisor.plan.settings;

import dev.pghaadvisor.rules.Design;

/**
 * Keepalived's timers.
 *
 * @param advertInterval seconds between VRRP adverts. Values below 1 need VRRPv3
 * @param interval seconds between runs of the check script
 * @param timeout seconds that the check script waits for a response
 * @param fall the number of failed checks before the host releases the virtual IP
 * @param rise the number of successful checks before the host can acquire the virtual IP
 */
public record KeepalivedTimers(double advertInterval, int interval, int timeout, int fall, int rise) {

	private static final int FALL = 2;

	/**
	 * Patroni's health check query can take 2 s ({@code statement_timeout} in
	 * postgresql/config.py), so a busy server needs a longer timeout.
	 */
	private static final int TIMEOUT = 3;

	/**
	 * Chooses the timers for a design. With HAProxy, the advert interval is long so that
	 * a short stall doesn't move the virtual IP and close every session. Without HAProxy,
	 * the advert interval is short. In that design, only the leader's host can hold the
	 * virtual IP, and each new leader waits for three advert intervals.
	 * @param patroni Patroni's timers, which determine how soon another host can become
	 * the leader
	 */
	public static KeepalivedTimers of(Design design, PatroniTimers patroni) {
		int timeout = (patroni.earliestTakeover() - 2) / patience(FALL);
		return new KeepalivedTimers((design == Design.FULL) ? 1 : 0.3, 1, Math.clamp(timeout, 1, TIMEOUT), FALL, 1);
	}

	/**
	 * The number of unanswered requests before the host releases the virtual IP. Each
	 * check tries twice to allow for a Patroni restart, during which PostgreSQL keeps
	 * running. A restart takes about 2 s in the lab's patroni_kill drill.
	 */
	public int patience() {
		return patience(this.fall);
	}

	private static int patience(int fall) {
		return 2 * fall;
	}

	/**
	 * The maximum time until the host releases the virtual IP, in seconds. A check fails
	 * immediately if the connection is refused, but waits for the timeout if there is no
	 * response.
	 */
	public int slowestFall() {
		return this.interval + patience() * Math.max(this.interval, this.timeout);
	}

	/**
	 * The response deadline in seconds, which is slightly shorter than the timeout. A
	 * check that runs past an interval boundary delays the next check.
	 */
	public double respondsWithin() {
		return this.timeout - 0.2;
	}

	/**
	 * The number of seconds that a host in the BACKUP state waits for adverts before it
	 * takes over the VIP. The wait is three advert intervals plus the skew time for
	 * priority 100 (RFC 5798 section 6.1).
	 */
	public double masterDownInterval() {
		return 3 * this.advertInterval + (256 - 100) / 256.0 * this.advertInterval;
	}

}
