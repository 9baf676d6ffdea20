package dev.pghaadvisor.forecast.requirement;

import java.util.List;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;

/**
 * The verdict on one answer, for the cluster that the files build.
 *
 * @param question the question's id
 */
public record Requirement(String question, Status status, Message reason) {

	public enum Status implements Named {

		MET,

		MISSED,

		/** The files leave it to the user. */
		NOT_COVERED,

		/** The user's other answers rule out a default, which isn't scored. */
		CONSEQUENCE

	}

	public Requirement {
		if (question.isBlank() || reason.isEmpty()) {
			throw new IllegalArgumentException("A verdict needs a question and a reason");
		}
	}

	public boolean met() {
		return this.status == Status.MET;
	}

	public boolean scored() {
		return this.status != Status.CONSEQUENCE;
	}

	public boolean missed() {
		return this.status == Status.MISSED;
	}

	/** Says that the requirements of these questions aren't met, if there are any. */
	public static Message unmet(List<String> questions) {
		List<Message> names = questions.stream().map((question) -> Message.of("requirement." + question)).toList();
		return switch (names.size()) {
			case 0 -> Message.NONE;
			case 1 -> Message.of("trade.requirement", names.getFirst());
			default -> Message.of("trade.requirements", Message.quoted(names));
		};
	}

}
