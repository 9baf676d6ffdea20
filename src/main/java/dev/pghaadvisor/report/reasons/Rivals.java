package dev.pghaadvisor.report.reasons;

import java.util.Objects;
import java.util.Optional;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.YearlyDowntime;
import dev.pghaadvisor.forecast.requirement.Shortfalls;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.StandbySize;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;

/** A cluster beside the other design's cluster for the same answers. */
public record Rivals(Assessment own, Assessment other) {

	private static final int NOTICEABLE_SECONDS = 3;

	private static final double NOTICEABLE_SHARE = 0.05;

	/** Empty for one server, and if the other design can't be built. */
	public static Optional<Rivals> of(Recommendation recommendation) {
		return recommendation.explanation()
			.otherDesign()
			.map((other) -> new Rivals(Objects.requireNonNull(recommendation.assessment()), other));
	}

	/** Returns whether the other design meets as much on as many machines. */
	public static boolean isClose(Recommendation recommendation) {
		return !recommendation.hasLayoutNotice() && !recommendation.advice().has(Effect.Prevail.class)
				&& of(recommendation).filter((rivals) -> rivals.savedMachines() == 0)
					.filter((rivals) -> recommendation.explanation().isAsGood(rivals.other().shape().design()))
					.isPresent();
	}

	Rivals swapped() {
		return new Rivals(this.other, this.own);
	}

	/** Negative if this design's failover is slower, and 0 if they are about equal. */
	public long savedSeconds() {
		long saved = this.other.outage().typical() - this.own.outage().typical();
		return (Math.abs(saved) < NOTICEABLE_SECONDS || waitsForRepair() || swapped().waitsForRepair()) ? 0 : saved;
	}

	/** Even a second matters if only one design keeps the limit on outages. */
	public boolean haveSameOutage() {
		int limit = Shortfalls.allowedOutage(this.own.plan().advice().answers());
		int ours = this.own.outage().seconds();
		int theirs = this.other.outage().seconds();
		return savedSeconds() == 0 && waitsForRepair() == swapped().waitsForRepair()
				&& Math.abs(ours - theirs) <= NOTICEABLE_SECONDS && (ours <= limit) == (theirs <= limit);
	}

	private boolean waitsForRepair() {
		return this.own.outage().lost().unbounded();
	}

	int savedMachines() {
		return machines(this.other) - machines(this.own);
	}

	boolean hasLessDowntime() {
		YearlyDowntime less = this.own.availability().downtime();
		YearlyDowntime more = this.other.availability().downtime();
		return less.exactMinutes() < (1 - NOTICEABLE_SHARE) * more.exactMinutes() && less.minutes() < more.minutes();
	}

	/** Returns whether any difference in a failover is HAProxy's alone. */
	public boolean replicateAlike() {
		return this.own.shape().nodes().databases() == this.other.shape().nodes().databases()
				&& this.own.facts().synchronous().equals(this.other.facts().synchronous());
	}

	/** Counts both sites and the backup hosts, as the order does. */
	static int machines(Assessment cluster) {
		Shape shape = cluster.shape();
		return shape.nodes().hosts() + OtherSite.of(cluster.plan())
			.map((site) -> standbyNodes(shape, site).hosts() + site.backupHosts())
			.orElse(shape.extraBackupHost() ? 1 : 0);
	}

	/**
	 * A standby cluster has the first site's design, even if it has a size of its own.
	 */
	private static Topology standbyNodes(Shape first, OtherSite other) {
		Topology own = other.shape().nodes();
		if (own.single() || first.design() == other.own().shape().design()) {
			return own;
		}
		if (other.own().advice().settings().value(StandbySize.CHOICE) == StandbySize.SAME) {
			return other.beside(first.nodes());
		}
		return (first.design() == Design.FULL) ? own.withoutProxies().withProxies(0) : own.withoutProxies();
	}

}
