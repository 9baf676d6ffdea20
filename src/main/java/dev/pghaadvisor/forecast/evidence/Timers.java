package dev.pghaadvisor.forecast.evidence;

import java.util.List;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * Settings that determine the failover times in {@link Evidence}.
 *
 * @param ttl Patroni's {@code ttl}
 * @param loopWait Patroni's {@code loop_wait}
 * @param retryTimeout Patroni's {@code retry_timeout}
 * @param primaryStartTimeout Patroni's {@code primary_start_timeout}
 * @param synchronousMode whether commits waited for standbys
 * @param synchronousNodeCount the number of synchronous standbys, or 0 if synchronous
 * mode is off
 * @param strict whether commits kept waiting when no standby was available
 * @param quorum whether any replica could confirm a commit
 * @param probes the load balancer and its probe settings, or empty if there is no load
 * balancer. The lab simulates cloud load balancers (see docs/limits.md)
 */
public record Timers(int ttl, int loopWait, int retryTimeout, int primaryStartTimeout, boolean synchronousMode,
		int synchronousNodeCount, boolean strict, boolean quorum, String probes) {

	private static final int MODE_PENALTY = 30;

	/**
	 * @throws IllegalArgumentException if a timer is out of range or the standby count
	 * conflicts with the replication mode
	 */
	public Timers {
		if (ttl <= 0 || loopWait <= 0 || retryTimeout <= 0 || primaryStartTimeout < 0) {
			throw new IllegalArgumentException(
					"ttl %d, loopWait %d, retryTimeout %d, primaryStartTimeout %d are not all valid durations"
						.formatted(ttl, loopWait, retryTimeout, primaryStartTimeout));
		}
		new Synchronous(synchronousMode, synchronousNodeCount);
	}

	public static Timers of(ClusterPlan plan) {
		return of(plan.patroni(), plan.synchronous(), plan.balancer(), plan.inventory().probes());
	}

	/**
	 * Creates the timers for a cluster shape that has no inventory.
	 * @param balancer the external load balancer, or null if there is none
	 * @param probes the load balancer's probe settings, or null for the defaults
	 */
	public static Timers of(PatroniTimers patroni, Synchronous synchronous, @Nullable Balancer balancer,
			@Nullable Probes probes) {
		Probes used = (probes != null) ? probes : Probes.USUAL;
		return new Timers(patroni.ttl(), patroni.loopWait(), patroni.retryTimeout(), patroni.primaryStartTimeout(),
				synchronous.on(), synchronous.nodeCount(), synchronous.strict(), synchronous.quorum(),
				(balancer == null) ? "" : describe(balancer.title(), used).english());
	}

	private static Message describe(Object balancer, Probes probes) {
		return Message.of("timers.probes", balancer, probes.intervalSeconds(), probes.threshold());
	}

	/** The lab simulates one load balancer. Any other is shown as it was recorded. */
	Message simulated() {
		Message aws = describe(Message.of("proof.aws"), Probes.USUAL);
		return aws.english().equals(this.probes) ? aws : Message.plain(this.probes);
	}

	/** Summarises the ttl and the replication mode. */
	public Message words() {
		return Message.of("timers.summary", this.ttl, mode());
	}

	Message mode() {
		String commits = !this.synchronousMode ? "timers.asynchronous" : "timers.synchronous";
		return Message.joined(", ",
				List.of(Message.of((this.synchronousNodeCount > 1) ? "timers.two-replicas" : commits),
						Message.of("timers.quorum").when(this.quorum), Message.of("timers.strict").when(this.strict)));
	}

	/** Returns whether the lab simulated an external load balancer. */
	public boolean played() {
		return !this.probes.isEmpty();
	}

	/**
	 * Returns the total difference between these timers and the given timers, in seconds.
	 * A different replication mode or load balancer adds a penalty of
	 * {@link #MODE_PENALTY}.
	 */
	int distance(Timers other) {
		return Math.abs(this.ttl - other.ttl) + Math.abs(this.loopWait - other.loopWait)
				+ Math.abs(this.retryTimeout - other.retryTimeout)
				+ Math.min(MODE_PENALTY, Math.abs(this.primaryStartTimeout - other.primaryStartTimeout))
				+ ((this.synchronousMode != other.synchronousMode) ? MODE_PENALTY
						: Math.abs(this.synchronousNodeCount - other.synchronousNodeCount))
				+ ((this.strict == other.strict) ? 0 : 1) + ((this.quorum == other.quorum) ? 0 : MODE_PENALTY / 2)
				+ (this.probes.equals(other.probes) ? 0 : MODE_PENALTY);
	}

}
