package dev.pghaadvisor.plan;

import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/**
 * Estimates the time needed to rebuild a replica from the leader. A rebuild uses half of
 * the bandwidth and leaves the rest for regular traffic.
 *
 * @param gigabytes size of the database
 * @param link bandwidth between the database hosts, in Mbit/s
 */
public record Rebuild(int gigabytes, int link) {

	/**
	 * The maximum pg_basebackup transfer rate, in KiB/s (MAX_RATE_UPPER in basebackup.h).
	 */
	private static final long MAX_RATE = 1024 * 1024;

	/** Rates above this threshold are rounded to whole MiB/s. */
	private static final long TEN_MEGABYTES = 10 * 1024;

	/** The rounding increment for bandwidth, in Mbit/s. */
	private static final int STEP = 100;

	public static Rebuild of(ClusterPlan plan) {
		return new Rebuild(plan.databaseGb(), plan.inventory().databaseLinkMbit());
	}

	/** Half of the bandwidth, in KiB/s. */
	private long rate() {
		long half = Math.round(this.link * 1_000_000.0 / 8 / 2 / 1024);
		return Math.min(MAX_RATE, (half < TEN_MEGABYTES) ? half : Math.round(half / 1024.0) * 1024);
	}

	/** The rate in the format of pg_basebackup's {@code max-rate}. */
	public String maxRate() {
		return (rate() < TEN_MEGABYTES) ? rate() + "k" : rate() / 1024 + "M";
	}

	public Message speed() {
		return Message.of("unit.megabytes-a-second",
				(rate() < TEN_MEGABYTES) ? Decimal.of(rate() / 1024.0, 1) : String.valueOf(rate() / 1024));
	}

	/** Returns whether half of the bandwidth exceeds pg_basebackup's maximum rate. */
	public boolean isAtMaxRate() {
		return rate() == MAX_RATE;
	}

	public Message network() {
		return (this.link % STEP == 0 && this.link >= 1000)
				? Message.of("unit.gigabits", Decimal.of(this.link / 1000.0, 1).trimmed())
				: Message.of("unit.megabits", this.link);
	}

	/**
	 * Duration in seconds, assuming that the disks are at least as fast as the network.
	 */
	public double seconds() {
		return this.gigabytes * 1000.0 / (rate() / 1024.0);
	}

	public double hours() {
		return seconds() / 3600;
	}

	/** Returns whether the database size is only a lower bound. */
	public boolean isOfAtLeastThat() {
		return this.gigabytes == DatabaseSize.LARGE.gigabytes();
	}

	/** The duration as text. */
	public Message time() {
		double minutes = seconds() / 60;
		return (minutes < 90) ? Message.of("unit.whole-minutes", Math.round(minutes))
				: Message.of("unit.whole-hours", Decimal.of(minutes / 60, 1));
	}

}
