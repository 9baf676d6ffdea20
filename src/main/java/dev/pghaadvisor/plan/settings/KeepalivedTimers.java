package dev.pghaadvisor.plan.settings;

import dev.pghaadvisor.rules.Design;

/**
 * Keepalived's timers.
 *
 * @param advertInterval seconds between two VRRP adverts. Values below 1 need VRRPv3
 * @param interval seconds between two runs of the check script
 * @param timeout seconds within which a program must answer the check script
 * @param fall failed runs until the host releases the virtual IP
 * @param rise successful runs until the host can hold the virtual IP
 */
public record KeepalivedTimers(double advertInterval, int interval, int timeout, int fall, int rise) {

	private static final int FALL = 2;

	/**
	 * Patroni's health check query can take 2 s ({@code statement_timeout} in
	 * postgresql/config.py), so a busy server needs more than that.
	 */
	private static final int TIMEOUT = 3;

	/**
	 * Chooses the timers for a design. With HAProxy, adverts are slow, so that a short
	 * stall doesn't move the virtual IP and close every session. Without HAProxy, adverts
	 * are fast. Only the leader's host can hold the virtual IP, and each new leader waits
	 * for three adverts.
	 * @param patroni the timers that say how soon another host can lead
	 */
	public static KeepalivedTimers of(Design design, PatroniTimers patroni) {
		int timeout = (patroni.soonestTakeover() - 2) / patience(FALL);
		return new KeepalivedTimers((design == Design.FULL) ? 1 : 0.3, 1, Math.max(1, Math.min(TIMEOUT, timeout)), FALL,
				1);
	}

	/**
	 * Failed runs until the host releases the virtual IP when Patroni doesn't answer. The
	 * count is doubled, because Patroni restarts in about 2 s (the lab's patroni_kill)
	 * while PostgreSQL keeps running.
	 */
	public int patience() {
		return patience(this.fall);
	}

	private static int patience(int fall) {
		return 2 * fall;
	}

	/**
	 * Maximum seconds until the host releases the virtual IP. A refused connection fails
	 * a check at once, but an unanswered check fails only after the timeout.
	 */
	public int slowestFall() {
		return this.interval + patience() * Math.max(this.interval, this.timeout);
	}

	/**
	 * Seconds that a program gets to answer, slightly under the timeout. A run that
	 * exceeds a multiple of the interval delays the next one.
	 */
	public double answersWithin() {
		return this.timeout - 0.2;
	}

	/**
	 * Seconds a host in state BACKUP waits for adverts before it takes the address. That
	 * is three adverts and the skew of priority 100 (RFC 5798 section 6.1).
	 */
	public double masterDownInterval() {
		return 3 * this.advertInterval + (256 - 100) / 256.0 * this.advertInterval;
	}

}
