package dev.pghaadvisor.component.cluster.patroni;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.bundle.view.Value;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.text.Message;

/**
 * The settings shared by all Patroni members, each with the reason given in the rules.
 *
 * @param view view of one database host
 */
public record DynamicSettings(HostView view) {

	/** One day in seconds. */
	private static final int A_DAY = 86_400;

	/** Settings for failover. */
	public List<Value> failover() {
		return List.of(this.view.chosen("ttl", PatroniTimers.TTL),
				this.view.chosen("loop_wait", PatroniTimers.LOOP_WAIT),
				this.view.chosen("retry_timeout", PatroniTimers.RETRY_TIMEOUT),
				this.view.chosen("primary_start_timeout", PatroniTimers.PRIMARY_START_TIMEOUT),
				this.view.chosen("maximum_lag_on_failover", ClusterPlan.MAXIMUM_LAG_ON_FAILOVER));
	}

	/** Settings for replication. */
	public List<Value> replication() {
		List<Value> settings = new ArrayList<>(List.of(mode()));
		if (this.view.plan().synchronous().on()) {
			settings.add(this.view.chosen("synchronous_node_count", Synchronous.NODE_COUNT));
			// Patroni ignores this timeout without synchronous mode (ha.py,
			// primary_stop_timeout). If this timeout is shorter than the watchdog
			// timeout, Patroni before 4.1.4 disarms the watchdog too early
			// (patroni/patroni#3661).
			int ttl = this.view.plan().patroni().ttl();
			settings.add(new Value("primary_stop_timeout", String.valueOf(ttl),
					("PostgreSQL only stops after every logical replication client has confirmed all changes. "
							+ "After %d s, Patroni kills PostgreSQL so that a switchover can continue. "
							+ Message.of("setting.replica-has-all"))
						.formatted(ttl)));
		}
		// Omit the setting when strict mode is off, so that a value set with edit-config
		// is preserved.
		if (this.view.plan().synchronous().strict()) {
			settings.add(this.view.chosen("synchronous_mode_strict", Synchronous.STRICT));
		}
		if (this.view.platform().slotsOutliveMembers()) {
			settings.add(new Value("member_slots_ttl", String.valueOf(A_DAY),
					"Keep an offline member's slot for a day, subject to max_slot_wal_keep_size. With Patroni's "
							+ "default of half an hour, the disk space reserved for the slot would go unused."));
		}
		return settings;
	}

	private Value mode() {
		String name = "synchronous_mode";
		return this.view.plan().synchronous().quorum()
				? new Value(name, "quorum", this.view.chosen(name, Synchronous.QUORUM).because())
				: this.view.chosen(name, Synchronous.MODE);
	}

}
