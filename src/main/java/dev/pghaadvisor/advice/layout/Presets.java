package dev.pghaadvisor.advice.layout;

import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.HostFailures;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;

/** Says which presets the answers allow. */
public final class Presets {

	private Presets() {
	}

	/**
	 * Returns whether a size meets the requirements, regardless of how many hosts are
	 * available.
	 */
	public static boolean suits(Footprint footprint, Advice advice) {
		boolean two = advice.answers().get(HostFailures.CHOICE) == HostFailures.TWO;
		if ((two && !footprint.nodes().survivesTwo())
				|| (advice.has(Effect.RequireFull.class) && footprint.design() == Design.SIMPLE)) {
			return false;
		}
		if (hasWitnessSite(advice)) {
			return footprint.nodes().hasWitness();
		}
		// Database hosts in different subnets can't share a virtual IP.
		boolean routed = "routed".equals(advice.answers().options().get("network"))
				&& advice.settings().value(ClientAccess.CHOICE) == ClientAccess.KEEPALIVED;
		return (two || footprint.nodes().databases() <= 3)
				&& !(routed && footprint.nodes().dedicated(Role.HAPROXY) == 0);
	}

	/** Returns whether the third site is a witness site that can't store data. */
	static boolean hasWitnessSite(Advice advice) {
		return "two-and-witness".equals(advice.answers().options().get("sites"));
	}

}
