package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.layout.DecisionReason;
import dev.pghaadvisor.advice.layout.Subject;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.forecast.requirement.Requirements;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleBook;
import org.jspecify.annotations.Nullable;

/**
 * The cluster for one request, and how well it does. Nothing here searches for
 * alternatives: see {@link Explanation}.
 *
 * @param advice the result of the rules
 * @param assessment the cluster and its facts, or null if the advice is blocked
 * @param notices how the plan differs from the rules' advice
 * @param risks the warnings of the rules, the components and the forecasts
 * @param requirements the verdict on each requirement, or empty if the advice is blocked
 * @param causes the reasons that the planner recorded
 */
public record Evaluation(Advice advice, @Nullable Assessment assessment, List<Finding> notices, List<Finding> risks,
		List<Requirement> requirements, Map<Subject, DecisionReason> causes) {

	public Evaluation {
		notices = List.copyOf(notices);
		risks = List.copyOf(risks);
		requirements = List.copyOf(requirements);
	}

	static Evaluation blocked(Advice advice) {
		return new Evaluation(advice, null, List.of(), advice.warnings(), List.of(), Map.of());
	}

	static Evaluation of(RuleBook book, Assessment cluster, List<Finding> notices,
			Map<Subject, DecisionReason> causes) {
		return new Evaluation(cluster.plan().advice(), cluster, notices,
				PlanWarnings.of(book, cluster, Requirements.statuses(cluster)), Requirements.of(cluster), causes);
	}

	/** Judges a variant of the same cluster. */
	Evaluation withCluster(RuleBook book, Assessment variant) {
		return of(book, variant, this.notices, this.causes);
	}

	/** What the plan decides about a subject, and why. The advice must not be blocked. */
	public PlanDecision decision(Subject subject) {
		return PlanDecision.of(subject, Objects.requireNonNull(plan()), this.causes);
	}

	/** The cluster, or null if the advice is blocked. */
	public @Nullable ClusterPlan plan() {
		return (this.assessment != null) ? this.assessment.plan() : null;
	}

	/** The notices, followed by the risks. */
	public List<Finding> warnings() {
		return Stream.concat(this.notices.stream(), this.risks.stream()).toList();
	}

	/** The verdicts on the user's own answers, without those on our defaults. */
	public List<Requirement> statedRequirements() {
		return this.requirements.stream().filter((one) -> this.advice.answers().isAsked(one.question())).toList();
	}

	boolean hasLayoutNotice() {
		return !this.notices.isEmpty() && this.notices.get(0).kind() == Finding.Kind.LAYOUT;
	}

	/** A summary to show beside a question. */
	public Summary summary() {
		return Summary.of(assessment());
	}

}
