package dev.pghaadvisor.forecast.availability;

import dev.pghaadvisor.forecast.outage.SingleServer;
import dev.pghaadvisor.forecast.survival.ServerLoss;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;

/** All that the usual frequencies and repair times depend on. */
public record Circumstances(Shape shape, Team team, FailureDomains domains, Safeguards safeguards) {

	/** A guess at how long recreating the data takes, besides loading it. */
	private static final int RECREATING_MINUTES = 7 * 24 * 60;

	private static final double SERVER_LOSSES_PER_YEAR = 0.2;

	private static final double RARE_QUORUM_LOSSES_PER_YEAR = 0.01;

	private static final double UNWATCHED_FULL_DISKS_PER_YEAR = 0.3;

	public static Circumstances of(Shape shape, Answers answers, Safeguards safeguards) {
		return new Circumstances(shape, answers.get(Team.CHOICE), answers.get(FailureDomains.CHOICE), safeguards);
	}

	public Circumstances with(Team other) {
		return new Circumstances(this.shape, other, this.domains, this.safeguards);
	}

	public Circumstances with(FailureDomains others) {
		return new Circumstances(this.shape, this.team, others, this.safeguards);
	}

	double perYear(Event event) {
		if (event == Event.DISK_FULL && !this.safeguards.monitoring()) {
			return UNWATCHED_FULL_DISKS_PER_YEAR;
		}
		if (event != Event.TWO_HOSTS) {
			return event.usualPerYear();
		}
		// Hosts on shared hardware fail together as often as one server fails for good.
		if (this.shape.single() || this.domains == FailureDomains.SHARED) {
			return SERVER_LOSSES_PER_YEAR;
		}
		boolean apart = this.shape.placement() == Placement.THREE_SITES;
		// An existing etcd serves others too, and we don't know how it is built.
		boolean keepsQuorum = this.shape.nodes().survivesTwo() && !this.shape.hasExistingEtcd();
		return (apart || keepsQuorum) ? RARE_QUORUM_LOSSES_PER_YEAR : event.usualPerYear();
	}

	/** From the failure to the end of its repair. */
	double minutes(Event event) {
		double work = switch (event) {
			case TWO_HOSTS -> hostRepairMinutes();
			case RESTORE ->
				Math.ceil(this.safeguards.restore().minutes()) + (this.safeguards.backups() ? 0 : RECREATING_MINUTES);
			default -> event.usualMinutes();
		};
		return Math.min(event.mostMinutes(), work + (event.waitsForStaff() ? this.team.waitMinutes() : 0));
	}

	private double hostRepairMinutes() {
		boolean shared = this.domains == FailureDomains.SHARED;
		if (!this.shape.single()) {
			return shared ? SingleServer.REPAIR_MINUTES : Event.TWO_HOSTS.usualMinutes();
		}
		if (this.safeguards.serverLoss() == ServerLoss.EVERYTHING) {
			return RECREATING_MINUTES;
		}
		return (this.safeguards.serverLoss() == ServerLoss.LATEST_COMMITS && !shared) ? SingleServer.PROMOTION_MINUTES
				: this.safeguards.serverRepairMinutes();
	}

}
