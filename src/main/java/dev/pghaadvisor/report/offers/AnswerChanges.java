package dev.pghaadvisor.report.offers;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.Counterfactual;
import dev.pghaadvisor.text.Message;

/** Words the smallest changes that give blocked answers a design. */
public final class AnswerChanges {

	private AnswerChanges() {
	}

	/**
	 * Of the options that open the same kind of cluster, only the default or the first
	 * gets a line.
	 */
	public static List<ReportView.Change> of(Recommendation recommendation) {
		if (recommendation.hasBundle()) {
			return List.of();
		}
		Answers answers = recommendation.advice().answers();
		Questionnaire questionnaire = answers.questionnaire();
		Map<List<Object>, ReportView.Change> lines = new LinkedHashMap<>();
		for (Counterfactual candidate : recommendation.explanation().counterfactuals()) {
			Map<String, String> change = candidate.change();
			recommendation.explanation().resultOf(change).ifPresent((result) -> {
				ReportView.Change line = new ReportView.Change(words(change, questionnaire),
						answers.with(change).given(), new Label(recommendation, result).outcome());
				lines.merge(List.of(change.keySet(), line.outcome().key()), line,
						(first, next) -> isDefault(change, questionnaire) ? next : first);
			});
		}
		return List.copyOf(lines.values());
	}

	/** No limit on the hosts is the default, but the largest change. */
	private static boolean isDefault(Map<String, String> change, Questionnaire questionnaire) {
		return !change.containsKey("hosts") && change.entrySet()
			.stream()
			.allMatch((one) -> questionnaire.question(one.getKey()).defaultOption().equals(one.getValue()));
	}

	private static List<Message> words(Map<String, String> change, Questionnaire questionnaire) {
		return change.entrySet()
			.stream()
			.map((one) -> AnswerWords.answer(one.getKey(), one.getValue(), questionnaire))
			.toList();
	}

}
