package dev.pghaadvisor.web.wizard;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.questionnaire.Section;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.input.GivenAnswers;

/**
 * The questions under one heading of the wizard.
 *
 * @param asked the questions whose options are visible
 * @param assumed the questions behind the sentence that says what we assume
 * @param forHosts the questions that a step leaves to the hosts form
 */
record Topic(Section section, List<QuestionView> asked, List<QuestionView> assumed, List<QuestionView> forHosts) {

	static List<Topic> all(GivenAnswers given) {
		return given.answers().questionnaire().sections().stream().map((section) -> of(section, given)).toList();
	}

	private static Topic of(Section section, GivenAnswers given) {
		List<QuestionView> own = QuestionView.all(given)
			.filter((view) -> section.questions().contains(view.question()))
			.toList();
		return new Topic(section, at(Prompt.Place.FIRST, own).stream().flatMap(QuestionView::withFollowUps).toList(),
				at(Prompt.Place.DETAIL, own), at(Prompt.Place.HOSTS, own));
	}

	private static List<QuestionView> at(Prompt.Place place, List<QuestionView> questions) {
		return questions.stream().filter((view) -> view.prompt().isAt(place)).toList();
	}

	public String id() {
		return this.section.id();
	}

	/** The questions of this topic's step. */
	Stream<QuestionView> questions() {
		return Stream.concat(this.asked.stream(), this.assumed.stream());
	}

	boolean asks(String question) {
		return questions().anyMatch((view) -> view.question().id().equals(question));
	}

	/** What we assume, which is empty if these answers leave nothing to assume. */
	public Message assumptions() {
		List<Message> clauses = this.assumed.stream().filter(QuestionView::matters).map(QuestionView::assumed).toList();
		return clauses.isEmpty() ? Message.NONE : Message.of("advisor.we-assume", Message.listed(clauses));
	}

	/** Returns whether an assumption is too important to stay folded. */
	public boolean unfolded() {
		return this.assumed.stream().anyMatch(QuestionView::unfolded);
	}

}
