package dev.pghaadvisor.report.offers;

import dev.pghaadvisor.questionnaire.Answer;
import dev.pghaadvisor.questionnaire.AnswerSource;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.report.view.Said;
import dev.pghaadvisor.text.Message;

/** Words answers, and changes to them. */
public final class AnswerWords {

	private AnswerWords() {
	}

	/** Formats a question with an option. */
	public static Message answer(String questionId, String option, Questionnaire questionnaire) {
		Question question = questionnaire.question(questionId);
		return question.wording().then(question.labelOf(question.option(option)));
	}

	/** Falls back on the option's label, for places that also name the question. */
	public static Said said(Answer answer) {
		return said(answer, answer.label());
	}

	public static Said said(Answer answer, Message otherwise) {
		String key = "said." + answer.question().id() + "." + answer.option().id();
		return new Said(Message.find(key).orElse(otherwise), answer.source() != AnswerSource.GIVEN);
	}

}
