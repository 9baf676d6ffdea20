package dev.pghaadvisor.review;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.review.check.Quote;
import dev.pghaadvisor.text.Message;

/**
 * The answer to one of the review's four questions.
 *
 * @param conditions what the answer assumes
 * @param lines the lines that decide it
 */
public record QuestionVerdict(Question question, Reply reply, Message reason, List<Message> conditions,
		List<Quote> lines) {

	public enum Question implements Named {

		FAILOVER, COMMIT_LOSS, RESTORE, STRANGER;

		public Message text() {
			return Message.of("ask." + id());
		}

		QuestionVerdict answer(Reply reply, String reason, Object... arguments) {
			return new QuestionVerdict(this, reply, Message.of(reason, arguments), List.of(), List.of());
		}

	}

	public enum Reply implements Named {

		YES, NO, UNKNOWN;

		public Message text() {
			return Message.of("reply." + id());
		}

	}

	QuestionVerdict provided(String condition, Object... arguments) {
		return new QuestionVerdict(this.question, this.reply, this.reason,
				Stream.concat(this.conditions.stream(), Stream.of(Message.of(condition, arguments))).toList(),
				this.lines);
	}

	QuestionVerdict quoting(List<Quote> quotes) {
		return new QuestionVerdict(this.question, this.reply, this.reason, this.conditions, quotes);
	}

	/** People read each question in a form to which yes is the good answer. */
	public Message shownReply() {
		return (isGood() ? Reply.YES : isBad() ? Reply.NO : Reply.UNKNOWN).text();
	}

	QuestionVerdict providedIf(boolean relevant, String condition, Object... arguments) {
		return relevant ? provided(condition, arguments) : this;
	}

	public boolean isGood() {
		return this.reply == ((this.question == Question.FAILOVER || this.question == Question.RESTORE) ? Reply.YES
				: Reply.NO);
	}

	public boolean isBad() {
		return this.reply != Reply.UNKNOWN && !isGood();
	}

}
