package dev.pghaadvisor.questionnaire;

import dev.pghaadvisor.text.Message;

/** One question with its answer. */
public record Answer(Question question, Option option, AnswerSource source) {

	public Message label() {
		return this.question.labelOf(this.option);
	}

	public Message meaning() {
		return this.question.meaningOf(this.option);
	}

}
