package dev.pghaadvisor.web.wizard;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Section;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.GivenAnswers;

/**
 * A question as the wizard shows it.
 *
 * @param prompt the question and its place in the wizard
 * @param given all answers so far
 */
record QuestionView(Prompt prompt, GivenAnswers given) {

	/** The questions in one part of the wizard. */
	static List<QuestionView> at(Prompt.Place place, GivenAnswers given) {
		return all(given).filter((view) -> view.prompt.isAt(place)).toList();
	}

	/** The questions of one topic in one part of the wizard. */
	static List<QuestionView> of(Section topic, Prompt.Place place, GivenAnswers given) {
		return at(place, given).stream().filter((view) -> topic.questions().contains(view.question())).toList();
	}

	static Stream<QuestionView> all(GivenAnswers given) {
		return given.answers().questionnaire().prompts().stream().map((prompt) -> new QuestionView(prompt, given));
	}

	/**
	 * The short wizard, whose step is empty, leaves some questions to the hosts form, and
	 * replaces the ranges of sizes with one field.
	 */
	public boolean isShown(String step) {
		boolean sizeField = this.prompt.isAt(Prompt.Place.FIRST)
				&& this.prompt.question().equals(DatabaseSize.CHOICE.id());
		return !step.isEmpty() || !(this.prompt.isAt(Prompt.Place.HOSTS) || sizeField);
	}

	/** Returns whether an update can leave this question as other answers drew it. */
	boolean looksTheSameWith(GivenAnswers others) {
		return look().equals(new QuestionView(this.prompt, others).look());
	}

	private List<Object> look() {
		return List.of(option(), follows(), matters(), unfolded(), origin(), origin().isEmpty() ? "" : suggested());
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

	public boolean unfolded() {
		return this.prompt.isOpen(this.given.answers());
	}

	public List<QuestionView> followUps() {
		return all(this.given).dropWhile((view) -> !view.prompt.equals(this.prompt))
			.skip(1)
			.takeWhile((view) -> view.prompt.isAt(Prompt.Place.FOLLOW_UP))
			.toList();
	}

}
