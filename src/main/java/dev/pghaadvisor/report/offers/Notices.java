package dev.pghaadvisor.report.offers;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Remedy;
import org.jspecify.annotations.Nullable;

/** Words warnings and blockers, with the answers that remove them. */
public final class Notices {

	private Notices() {
	}

	/** The warnings, worst first. */
	public static List<ReportView.Notice> warnings(Recommendation recommendation) {
		return recommendation.warnings()
			.stream()
			.sorted(Comparator.comparing(Notices::rank))
			.map((warning) -> weighed(warning, recommendation))
			.toList();
	}

	/** Only offers a fix that works. */
	private static ReportView.Notice weighed(Finding warning, Recommendation recommendation) {
		Remedy shared = recommendation.explanation().remedy(warning).orElse(null);
		boolean repeats = recommendation.explanation().repeatsAVerdict(warning);
		if (shared != null) {
			return notice(warning, repeats, shared, fix(shared.answers(), recommendation));
		}
		Map<String, String> change = warning.effect().fix();
		boolean works = isOffered(change, recommendation.advice())
				&& (!recommendation.hasBundle() || recommendation.explanation().helps(warning));
		return notice(warning, repeats, null, works ? fix(change, recommendation) : null);
	}

	/** Missed targets come first, then the other warnings by harm. */
	private static int rank(Finding finding) {
		return (finding.effect() instanceof Effect.Miss) ? -1 : finding.effect().harm().ordinal();
	}

	public static ReportView.Notice notice(Finding finding, Recommendation recommendation) {
		return notice(finding, false, null, fix(finding.effect().fix(), recommendation));
	}

	private static ReportView.Notice notice(Finding finding, boolean repeats, @Nullable Remedy shared,
			ReportView.@Nullable Fix fix) {
		return new ReportView.Notice(finding.rule(), finding.message(), finding.because(), finding.change(),
				finding.sources(), finding.effect() instanceof Effect.Miss, finding.effect().harm().id(), fix,
				finding.kind().id(), shared, repeats);
	}

	/**
	 * Takes a button's label and price from the cluster that it opens. Returns null if
	 * the change gives no cluster, or changes nothing.
	 */
	public static ReportView.@Nullable Fix fix(Map<String, String> change, Recommendation recommendation) {
		Answers answers = recommendation.advice().answers();
		if (!isOffered(change, recommendation.advice()) || answers.given().entrySet().containsAll(change.entrySet())) {
			return null;
		}
		return recommendation.explanation()
			.resultOf(change)
			.map((result) -> new ReportView.Fix(new Label(recommendation, result).of(change),
					ReportView.query(answers.with(change).given()), result.costs()))
			.orElse(null);
	}

	/** A custom rules folder can lack a question that a forecast names. */
	private static boolean isOffered(Map<String, String> change, Advice advice) {
		return !change.isEmpty() && advice.answers().questionnaire().offers(change);
	}

}
