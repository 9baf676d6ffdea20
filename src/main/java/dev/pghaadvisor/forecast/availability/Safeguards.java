package dev.pghaadvisor.forecast.availability;

import dev.pghaadvisor.forecast.outage.SingleServer;
import dev.pghaadvisor.forecast.survival.ServerLoss;
import dev.pghaadvisor.forecast.survival.Survival;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.Restore;
import dev.pghaadvisor.plan.shape.AddOns;

/**
 * What a cluster has against the outages that a failover doesn't end.
 *
 * @param serverLoss what a single server takes with it
 * @param restore how long its data takes to restore, if there are backups
 */
public record Safeguards(ServerLoss serverLoss, boolean backups, Restore restore, boolean monitoring,
		Takeover takeover) {

	/** How another site takes over from a lost one. */
	public enum Takeover {

		NONE, BY_HAND, AUTOMATIC

	}

	/** Like backups, monitoring also counts if the files leave it to the user. */
	public static Safeguards of(ClusterPlan plan, Survival survival) {
		return new Safeguards(ServerLoss.of(plan), ServerLoss.alone(plan) != ServerLoss.EVERYTHING, restore(plan),
				plan.advice().settings().value(AddOns.MONITORING), takeover(plan, survival));
	}

	/** A cluster has one estimate, whichever of its zips installs it. */
	private static Restore restore(ClusterPlan plan) {
		Restore own = Restore.of(plan);
		boolean clonesForScript = plan.shape().platform().smallZip() && own.waitsForClone();
		return clonesForScript ? new Restore(own.gigabytes(), own.link(), 2) : own;
	}

	private static Takeover takeover(ClusterPlan plan, Survival survival) {
		if (survival.spansSites()) {
			return survival.fatalSites().isEmpty() ? Takeover.AUTOMATIC : Takeover.NONE;
		}
		return OtherSite.isInAnotherSite(plan) ? Takeover.BY_HAND : Takeover.NONE;
	}

	/** Until a lone server is back, which for a large database the restore decides. */
	double serverRepairMinutes() {
		double oneCopy = new Restore(this.restore.gigabytes(), this.restore.link(), 1).minutes();
		return 60 * Math.ceil(Math.max(SingleServer.REPAIR_MINUTES, oneCopy) / 60);
	}

}
