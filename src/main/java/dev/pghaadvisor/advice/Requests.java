package dev.pghaadvisor.advice;

import java.util.Map;

import dev.pghaadvisor.advice.earlier.EarlierRequests;
import dev.pghaadvisor.advice.earlier.EarlierSuggestions;
import dev.pghaadvisor.advice.intent.ImpliedAnswers;
import dev.pghaadvisor.advice.intent.Intent;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.RequestVersion;
import dev.pghaadvisor.rules.RuleBook;

/** The only way from a raw request to the {@link Intent} that the planner reads. */
final class Requests {

	private Requests() {
	}

	static Intent read(RuleBook book, Map<String, String> answers, Map<String, ?> inventory) {
		Intent intent = EarlierSuggestions.keepSize(Intent.of(Answers.of(book.questionnaire(), answers), inventory));
		if (intent.answers().version() == RequestVersion.UNSTATED) {
			return EarlierRequests.convert(book, intent);
		}
		return ImpliedAnswers.addTo(intent);
	}

}
