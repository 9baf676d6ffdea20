package dev.pghaadvisor.component.cluster.patroni;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Rebuild;
import dev.pghaadvisor.plan.settings.WriteLoad;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/**
 * The WAL that the leader retains while a new replica is being cloned.
 *
 * @param rebuild the estimate for rebuilding the replica
 * @param kept the maximum WAL that a slot can retain, in MiB ({@code
 * max_slot_wal_keep_size})
 * @param peak the WAL rate at peak load, in MB/s
 */
public record Copying(Rebuild rebuild, long kept, int peak) {

	/** Increment for suggested link speeds, in Mbit/s. */
	private static final int STEP = 100;

	/** Assumed ratio of the average write load to the peak. */
	private static final double AVERAGE_OF_PEAK = 0.1;

	public static Copying of(ClusterPlan plan) {
		return new Copying(Rebuild.of(plan), plan.postgres().megabytes("max_slot_wal_keep_size"),
				plan.advice().answers().get(WriteLoad.CHOICE).peak());
	}

	/** The highest average write rate at which cloning still succeeds. */
	public Message maxWalRate() {
		return Message.of("unit.megabytes-a-second", Decimal.of(this.kept / this.rebuild.seconds(), 1));
	}

	/**
	 * Returns whether the average load generates more WAL during cloning than the slot
	 * can retain.
	 */
	boolean losesSlot() {
		return this.kept < needed();
	}

	/** The amount of WAL that the slot would need to retain, in MiB. */
	long needed() {
		return Math.round(this.rebuild.seconds() * this.peak * AVERAGE_OF_PEAK);
	}

	/** The same rebuild over a link fast enough to finish before the slot is lost. */
	Copying fastEnough() {
		long enough = Math.round(Math.ceil((double) this.rebuild.link() * needed() / this.kept / STEP)) * STEP;
		// Rounding down might have made the rate too low.
		Copying faster = over(enough);
		return faster.losesSlot() ? over(enough + STEP) : faster;
	}

	private Copying over(long link) {
		return new Copying(new Rebuild(this.rebuild.gigabytes(), Math.toIntExact(Math.min(link, Integer.MAX_VALUE))),
				this.kept, this.peak);
	}

}
