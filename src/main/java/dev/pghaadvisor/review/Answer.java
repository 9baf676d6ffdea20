package dev.pghaadvisor.review;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;

/**
 * The answer to one of the review's four questions.
 *
 * @param conditions what the answer assumes
 */
public record Answer(Question question, Reply reply, Message reason, List<Message> conditions) {

	public enum Question implements Named {

		FAILOVER, COMMIT_LOSS, RESTORE, STRANGER;

		public Message text() {
			return Message.of("ask." + id());
		}

		Answer answer(Reply reply, String reason, Object... arguments) {
			return new Answer(this, reply, Message.of("because." + reason, arguments), List.of());
		}

	}

	public enum Reply implements Named {

		YES, NO, UNKNOWN;

		public Message text() {
			return Message.of("reply." + id());
		}

	}

	Answer provided(String condition, Object... arguments) {
		return new Answer(this.question, this.reply, this.reason,
				Stream.concat(this.conditions.stream(), Stream.of(Message.of("provided." + condition, arguments)))
					.toList());
	}

	Answer providedIf(boolean relevant, String condition) {
		return relevant ? provided(condition) : this;
	}

	public boolean isGood() {
		return this.reply == ((this.question == Question.FAILOVER || this.question == Question.RESTORE) ? Reply.YES
				: Reply.NO);
	}

	public boolean isBad() {
		return this.reply != Reply.UNKNOWN && !isGood();
	}

}
