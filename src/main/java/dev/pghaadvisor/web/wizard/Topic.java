package dev.pghaadvisor.web.wizard;

import java.util.List;

import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.questionnaire.Section;
import dev.pghaadvisor.web.input.GivenAnswers;

/**
 * A section of the wizard.
 *
 * @param section the questionnaire's section
 * @param open the questions whose options are always visible
 * @param folded the assumptions, which show only their answer until they are expanded
 */
record Topic(Section section, List<QuestionView> open, List<QuestionView> folded) {

	static List<Topic> all(GivenAnswers given) {
		return given.answers()
			.questionnaire()
			.sections()
			.stream()
			.map((section) -> new Topic(section, QuestionView.of(section, Prompt.Place.FIRST, given),
					QuestionView.of(section, Prompt.Place.DETAIL, given)))
			.toList();
	}

}
