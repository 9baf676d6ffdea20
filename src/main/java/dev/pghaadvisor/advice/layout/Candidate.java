package dev.pghaadvisor.advice.layout;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.Availability;
import dev.pghaadvisor.forecast.availability.TypedAssumptions;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.forecast.requirement.Requirements;
import dev.pghaadvisor.forecast.requirement.Shortfalls;
import dev.pghaadvisor.plan.BrokenInvariantException;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.inventory.RestoreInputs;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;

import org.springframework.util.function.SingletonSupplier;

/**
 * A cluster that a search considers. It is judged from its shape and settings, and only
 * planned in full once it would win.
 */
public final class Candidate {

	/** The outage bound differs by this much between entry points alone. */
	public static final int SAME_OUTAGE_SECONDS = 3;

	/**
	 * A cluster that misses one of these often misses the later ones for the same reason.
	 */
	private static final List<String> CAUSE_TO_EFFECT = List.of("sites", "host-failures", "rpo", "rto", "availability");

	/** Another design or entry point moves the longest outage by less than this. */
	private static final int DESIGN_SECONDS = 14;

	/** Another design moves the yearly downtime by less than this share. */
	private static final double DESIGN_SHARE = 0.1;

	private final Assessment assessment;

	private final Supplier<Map<String, Requirement.Status>> statuses;

	private final Supplier<Boolean> sound = SingletonSupplier.of(this::plans);

	public Candidate(Assessment assessment) {
		this.assessment = assessment;
		this.statuses = SingletonSupplier.of(() -> Requirements.statuses(assessment));
	}

	/**
	 * Judges a layout on example hosts. Returns empty if the other settings rule it out.
	 * @param fastProbes whether the user's own load balancer checks as often as we
	 * suggest
	 */
	public static Optional<Candidate> of(Layout layout, RestoreInputs typed, boolean fastProbes) {
		try {
			Inventory example = typed.onto(Inventory.example(layout.shape()));
			Inventory inventory = fastProbes ? Probes.suggest(layout.shape(), example) : example;
			return Optional
				.of(new Candidate(Assessment.of(ClusterPlan.sketch(layout.advice(), layout.shape(), inventory))));
		}
		catch (InvalidInventoryException ex) {
			return Optional.empty();
		}
	}

	public Candidate assuming(TypedAssumptions typed) {
		return typed.equals(this.assessment.typed()) ? this : new Candidate(this.assessment.assuming(typed));
	}

	public Assessment assessment() {
		return this.assessment;
	}

	public ClusterPlan sketch() {
		return this.assessment.plan();
	}

	public Map<String, Requirement.Status> statuses() {
		return this.statuses.get();
	}

	public Topology nodes() {
		return sketch().shape().nodes();
	}

	/** All machines to order, with those for backups and a second site. */
	public int machines() {
		return OtherSite.of(sketch()).map(OtherSite::total).orElse(sketch().allHosts().size());
	}

	/**
	 * Returns whether no requirement has a worse verdict here than in the other cluster.
	 */
	public boolean meetsAsMuchAs(Candidate other) {
		return other.unmet().containsAll(unmet()) && other.missed().containsAll(missed());
	}

	/**
	 * The most basic requirement that the other cluster leaves unmet, and whose verdict
	 * differs here.
	 */
	public String gainOver(Candidate other) {
		return other.unmet()
			.stream()
			.filter((question) -> statuses().get(question) != other.statuses().get(question))
			.min(Comparator.comparing(CAUSE_TO_EFFECT::indexOf))
			.orElse("host-failures");
	}

	/**
	 * Returns whether both clusters miss the user's outage limit, and this one is clearly
	 * faster or would meet a limit that the other doesn't.
	 */
	public boolean comesCloserThan(Candidate other) {
		if (!isTooSlow() || !other.isTooSlow() || isLessDurableThan(other)) {
			return false;
		}
		return this.assessment.outage().seconds() + SAME_OUTAGE_SECONDS < other.assessment.outage().seconds()
				|| limitsMissed() < other.limitsMissed();
	}

	/**
	 * Returns false if no cluster on these machines could come closer to a missed outage
	 * limit.
	 */
	public boolean mightComeCloser() {
		return isTooSlow() && (limitsMissed() > 1 || sketch().shape().entry().balanced());
	}

	/** Returns whether a failover takes longer than the user allows. */
	public boolean isTooSlow() {
		return sketch().advice().answers().isAsked("rto") && !meets("rto") && !this.assessment.outage().unbounded();
	}

	private long limitsMissed() {
		return Shortfalls.outageLimitsBelow(this.assessment.outage().seconds());
	}

	/** Returns whether someone responds round the clock. */
	public boolean isOnCall() {
		return sketch().advice().answers().is("team", "pager", "dba-on-call");
	}

	/** A question without a verdict asks for nothing, so it is met. */
	public boolean meets(String question) {
		return statuses().getOrDefault(question, Requirement.Status.MET) == Requirement.Status.MET;
	}

	/** The questions whose requirements are missed. */
	public List<String> missed() {
		return statuses().keySet()
			.stream()
			.filter((question) -> statuses().get(question) == Requirement.Status.MISSED)
			.toList();
	}

	/** The questions whose requirements are missed or left to the user. */
	public List<String> unmet() {
		return statuses().keySet().stream().filter((question) -> !meets(question)).sorted().toList();
	}

	/** Returns whether commits wait for less, or fewer hosts have the data. */
	public boolean isLessDurableThan(Candidate other) {
		Synchronous own = sketch().synchronous();
		Synchronous others = other.sketch().synchronous();
		return others.strict() && !own.strict() || others.on() && !own.on()
				|| nodes().databases() < Math.min(3, other.nodes().databases());
	}

	/** Returns false if no other size or mode could meet more. */
	public boolean mightImprove() {
		return unmet().stream().anyMatch((question) -> Requirements.isWithinReach(question, this.assessment));
	}

	public boolean isCloseToAvailabilityTarget() {
		Availability year = this.assessment.availability();
		double minutes = year.downtime().exactMinutes();
		return year.target().allows((1 - DESIGN_SHARE) * minutes) != year.target().allows((1 + DESIGN_SHARE) * minutes);
	}

	/**
	 * Returns false if every requirement is too clearly met or missed for the design to
	 * matter.
	 */
	public boolean mightDependOnDesign() {
		Answers answers = sketch().advice().answers();
		boolean closeToLimit = this.assessment.outage().seconds() + DESIGN_SECONDS > Shortfalls.allowedOutage(answers);
		return closeToLimit || !answers.is("read-scaling", "none");
	}

	/** Returns whether the full plan keeps every invariant. */
	public boolean isSound() {
		return this.sound.get();
	}

	private boolean plans() {
		try {
			Components.plan(sketch().advice(), sketch().shape(), sketch().inventory());
			return true;
		}
		catch (BrokenInvariantException ex) {
			return false;
		}
	}

}
