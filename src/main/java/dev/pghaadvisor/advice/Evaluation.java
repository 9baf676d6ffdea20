package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.ClusterFacts;
import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.forecast.Forecasts;
import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.forecast.Requirements;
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
 * @param plan the cluster, or null if the advice is blocked
 * @param forecasts the forecasts that the verdicts depend on, without the lab's runs
 * @param notices how the plan differs from the rules' advice
 * @param risks the warnings of the rules, the components and the forecasts
 * @param requirements the verdict on each requirement, or empty if the advice is blocked
 */
public record Evaluation(Advice advice, @Nullable ClusterPlan plan, List<Forecast> forecasts, List<Finding> notices,
		List<Finding> risks, List<Requirement> requirements) {

	public Evaluation {
		forecasts = List.copyOf(forecasts);
		notices = List.copyOf(notices);
		risks = List.copyOf(risks);
		requirements = List.copyOf(requirements);
	}

	static Evaluation blocked(Advice advice) {
		return new Evaluation(advice, null, List.of(), List.of(), advice.warnings(), List.of());
	}

	static Evaluation of(RuleBook book, ClusterPlan plan, List<Finding> notices) {
		List<Forecast> forecasts = Forecasts.deciding(ClusterFacts.of(plan));
		List<Requirement> requirements = Requirements.of(plan);
		return new Evaluation(plan.advice(), plan, forecasts, notices,
				PlanWarnings.of(book, plan, forecasts, statuses(requirements)), requirements);
	}

	static Map<String, Requirement.Status> statuses(List<Requirement> requirements) {
		return requirements.stream().collect(Collectors.toMap(Requirement::question, Requirement::status));
	}

	/** The notices, followed by the risks. */
	public List<Finding> warnings() {
		return Stream.concat(this.notices.stream(), this.risks.stream()).toList();
	}

	/** Counts the missed targets. */
	public long missed() {
		return this.requirements.stream().filter(Requirement::missed).count();
	}

	/** A summary to show beside a question. */
	public Summary summary() {
		return Summary.of(this);
	}

}
