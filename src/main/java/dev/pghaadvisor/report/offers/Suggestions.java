package dev.pghaadvisor.report.offers;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.report.view.Alternatives;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;

/** Words the options to consider before building the cluster. */
public final class Suggestions {

	/**
	 * These say how to live without automatic failover and how to get it, so they come
	 * first.
	 */
	private static final Set<String> MANUAL = Set.of("third-machine-can-be-a-witness", "one-server-has-no-failover",
			"two-servers-promote-manually");

	private Suggestions() {
	}

	/** Takes each suggestion from the report's warnings, which know their trade-offs. */
	public static Alternatives of(Recommendation recommendation, List<ReportView.Notice> warnings) {
		Advice advice = recommendation.advice();
		List<ReportView.Notice> notices = Stream
			.of(verdict(advice).stream(),
					suggestions(recommendation.warnings()).filter((one) -> MANUAL.contains(one.rule())),
					suggestions(recommendation.warnings()))
			.flatMap(Function.identity())
			.distinct()
			// Without a cluster, only the one that replaces the verdict matters.
			.limit(recommendation.hasBundle() ? Long.MAX_VALUE : verdict(advice).stream().count())
			.map((suggestion) -> warnings.stream()
				.filter((warning) -> warning.rule().equals(suggestion.rule()))
				.findFirst()
				.orElseGet(() -> Notices.notice(suggestion, recommendation)))
			.toList();
		return new Alternatives(notices);
	}

	/**
	 * Finds the suggestion that depends on the same answers as every blocker. It replaces
	 * the headline, because there is no cluster to name.
	 */
	public static Optional<Finding> verdict(Advice advice) {
		return suggestions(advice.warnings())
			.filter((one) -> !advice.blockers().isEmpty()
					&& advice.blockers().stream().allMatch((blocker) -> isAbout(one, blocker)))
			.findFirst();
	}

	/** The sites only select a blocker's wording if the blocker is about the hosts. */
	private static boolean isAbout(Finding suggestion, Finding blocker) {
		return blocker.answers()
			.keySet()
			.stream()
			.filter((question) -> !(question.equals("sites") && blocker.answers().containsKey("hosts")))
			.allMatch(suggestion.answers()::containsKey);
	}

	private static Stream<Finding> suggestions(List<Finding> warnings) {
		return warnings.stream().filter((finding) -> finding.effect() instanceof Effect.Suggest);
	}

}
