package dev.pghaadvisor.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Evaluation;
import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Messages;

/**
 * The parts of a report that tell two evaluations apart.
 *
 * @param reasons each deciding rule's reason, by its id
 * @param warnings each warning's message by its id, the most serious first
 * @param settings each setting's value, by its name
 */
public record Outline(Map<String, String> reasons, Map<String, String> warnings, Map<String, String> blockers,
		Map<String, String> settings, String score) {

	public static Outline of(Evaluation evaluation) {
		Advice advice = evaluation.advice();
		List<Requirement> requirements = evaluation.requirements();
		return new Outline(byId(ReportViews.deciding(advice), Finding::rule, Finding::because),
				byId(ReportViews.ranked(evaluation.warnings()), Finding::rule, Finding::message),
				byId(advice.blockers().stream(), Finding::rule, Finding::message),
				byId(ReportViews.settings(evaluation.plan(), advice).stream(), ReportView.Chosen::name,
						ReportView.Chosen::value),
				Messages.text("decision.score", requirements.stream().filter(Requirement::met).count(),
						requirements.size()));
	}

	private static <T> Map<String, String> byId(Stream<T> entries, Function<T, String> id, Function<T, String> text) {
		return entries.collect(Collectors.toMap(id, text, (one, other) -> one, LinkedHashMap::new));
	}

}
