package dev.pghaadvisor.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.OwnSetting;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.HostFailures;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.text.Message;

/**
 * A high lag limit and a failover after a crash are only safe while commits wait for a
 * replica. Otherwise Patroni promotes a stale replica, and rewinds the intact leader
 * (patroni, ha.py, recover and is_lagging).
 */
public final class FailoverLimits {

	/** The lag limit while commits don't wait, in bytes. */
	public static final long LAG = 10 * 1024 * 1024;

	/** The seconds that a crashed leader then gets to restart in place. */
	public static final int RESTART = 60;

	/** The arguments of patronictl that let commits continue without a replica. */
	public static final String RELEASE = "edit-config --force -s synchronous_mode=false -s maximum_lag_on_failover="
			+ LAG + " -s primary_start_timeout=" + RESTART;

	/** Patroni's defaults, which suit a cluster with one member. */
	private static final Map<String, String> ALONE = Map.of(Synchronous.MODE.id(), "off",
			PatroniTimers.PRIMARY_START_TIMEOUT.id(), "300", ClusterPlan.MAXIMUM_LAG_ON_FAILOVER.id(), "1048576");

	private FailoverLimits() {
	}

	/**
	 * A plan's advice for a smaller cluster, whose commits can't wait for as many
	 * replicas.
	 */
	static Advice withFewerReplicas(ClusterPlan plan, Shape smaller, Message because) {
		Map<String, String> fewer = Map.of();
		int count = plan.synchronous().nodeCount();
		// If both replicas had to confirm, the loss of either would stall commits.
		boolean both = count == 2 && smaller.nodes().databases() == 3
				&& plan.advice().answers().get(HostFailures.CHOICE) == HostFailures.ONE;
		if ((count >= smaller.candidates() || both) && !smaller.equals(plan.shape())) {
			fewer = smaller.nodes().single() ? ALONE : Map.of(Synchronous.NODE_COUNT.id(), "1");
		}
		return plan.advice().overriding(fewer, because);
	}

	/** The rules see neither the user's own settings nor the hosts' roles. */
	static Advice fit(Advice advice, Shape shape, Inventory inventory) {
		if (!advice.settings().value(Synchronous.MODE)) {
			return advice;
		}
		int ruled = advice.settings().value(PatroniTimers.PRIMARY_START_TIMEOUT);
		int restart = (ruled == 0) ? RESTART : ruled;
		if (unsafeSettings(inventory, true).isEmpty()) {
			return (ruled == 0 && shape.nodes().databases() == 2 && advice.settings().value(Synchronous.STRICT))
					? advice.overriding(Map.of(PatroniTimers.PRIMARY_START_TIMEOUT.id(), String.valueOf(restart)),
							Message.of("setting.no-spare-replica"))
					: advice;
		}
		return advice.overriding(
				Map.of(ClusterPlan.MAXIMUM_LAG_ON_FAILOVER.id(), String.valueOf(LAG),
						PatroniTimers.PRIMARY_START_TIMEOUT.id(), String.valueOf(restart)),
				Message.of("setting.unconfirmed-commits"));
	}

	/** Returns whether the files make commits wait for a replica. */
	public static boolean commitsWait(ClusterPlan plan) {
		return plan.synchronous().on() && !unsafeSettings(plan.inventory(), true).contains("synchronous_commit");
	}

	static List<String> unsafeSettings(Inventory inventory, boolean synchronous) {
		return inventory.ownSettings()
			.stream()
			.filter((own) -> Set.of("fsync", "synchronous_commit").contains(own.name())
					&& (own.value().equals("off") || own.value().equals("local") && synchronous))
			.map(OwnSetting::name)
			.toList();
	}

}
