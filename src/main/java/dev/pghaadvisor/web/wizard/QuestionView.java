package dev.pghaadvisor.web.wizard;

import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.GivenAnswers;

/**
 * A question as the wizard shows it.
 *
 * @param prompt the question and its place in the wizard
 * @param given all answers so far
 */
record QuestionView(Prompt prompt, GivenAnswers given) {

	static Stream<QuestionView> all(GivenAnswers given) {
		return given.answers().questionnaire().prompts().stream().map((prompt) -> new QuestionView(prompt, given));
	}

	public Question question() {
		return this.given.answers().answer(this.prompt.question()).question();
	}

	public Option option() {
		return this.given.answers().answer(this.prompt.question()).option();
	}

	public Message labelOf(Option option) {
		return question().labelOf(option);
	}

	public Message label() {
		return this.prompt.label().isEmpty() ? question().wording() : this.prompt.shortLabel();
	}

	/** The value of the selected input. */
	public String chosen() {
		return follows() ? Prompt.DERIVED
				: this.given.answers().unusual().getOrDefault(question().id(), question().defaultOption());
	}

	/**
	 * Explains where a derived answer comes from. The text is empty if the page offers no
	 * suggestion. A running cluster's answers change only when the user edits them.
	 */
	public Message origin() {
		boolean offered = !this.given.running() || follows();
		return this.prompt.origin().when(offered);
	}

	/** The option that applies if the user leaves the answer to the advisor. */
	public Option suggested() {
		return follows() ? option() : question().option(this.prompt.derived(this.given.answers()));
	}

	public boolean follows() {
		return this.prompt.follows(this.given.answers());
	}

	public boolean matters() {
		return this.prompt.matters(this.given.answers());
	}

	boolean unfolded() {
		return this.prompt.isOpen(this.given.answers());
	}

	/** The answer as a clause of "We assume that". */
	Message assumed() {
		Message clause = this.prompt.assumed(option().id());
		return clause.isEmpty() ? Message.of("advisor.assumed", label(), labelOf(option())) : clause;
	}

	/** This question, and those that follow up on it. */
	Stream<QuestionView> withFollowUps() {
		Stream<QuestionView> followUps = all(this.given).dropWhile((view) -> !view.prompt.equals(this.prompt))
			.skip(1)
			.takeWhile((view) -> view.prompt.isAt(Prompt.Place.FOLLOW_UP));
		return Stream.concat(Stream.of(this), followUps);
	}

}
