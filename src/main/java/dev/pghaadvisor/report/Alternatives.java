package dev.pghaadvisor.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.Assumptions;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;

/**
 * Options to consider before building the cluster.
 *
 * @param notices the rules' suggestions, except one that serves as the verdict
 * @param setups setups without automatic failover, beside a cluster; often empty
 */
public record Alternatives(List<ReportView.Notice> notices, List<Setup> setups) {

	static final Alternatives NONE = new Alternatives(List.of(), List.of());

	/** Prefixes of the suggestions that the setups illustrate. */
	private static final Pattern SMALLER = Pattern.compile("(one-server|two-servers-promote)-.*");

	public Alternatives {
		notices = List.copyOf(notices);
		setups = List.copyOf(setups);
	}

	/**
	 * A setup with its outage after a host fails, and its data loss if the disk is lost.
	 */
	public record Setup(String name, int services, String outage, String loss) {
	}

	static Alternatives of(Recommendation recommendation) {
		Advice advice = recommendation.advice();
		List<ReportView.Notice> notices = suggestions(advice).filter((one) -> !verdict(advice).equals(Optional.of(one)))
			.map(ReportViews::notice)
			.toList();
		return new Alternatives(notices, suggestions(advice).anyMatch((one) -> SMALLER.matcher(one.rule()).matches())
				? setups(recommendation) : List.of());
	}

	/**
	 * The suggestion that depends on the same answers as every blocker, if there is one.
	 */
	static Optional<Finding> verdict(Advice advice) {
		return suggestions(advice).filter((one) -> !advice.blockers().isEmpty() && advice.blockers()
			.stream()
			.allMatch((blocker) -> one.answers().keySet().containsAll(blocker.answers().keySet()))).findFirst();
	}

	private static Stream<Finding> suggestions(Advice advice) {
		return advice.warnings().stream().filter((finding) -> finding.effect() instanceof Effect.Suggest);
	}

	private static List<Setup> setups(Recommendation recommendation) {
		String latest = "the latest commits";
		List<Setup> setups = new ArrayList<>(List
			.of(new Setup("One server", 1, "5 min (assumed)", "since the last backup"), new Setup("Manual standby", 2,
					KeyResults.roughly(Assumptions.manualFailover(recommendation.advice().answers())) + " (assumed)",
					latest)));
		ClusterPlan plan = recommendation.plan();
		if (plan != null) {
			setups.add(new Setup("This cluster", plan.shape().services(), recommendation.summary().outage(),
					plan.synchronous().on() ? "none" : latest));
		}
		return setups;
	}

}
