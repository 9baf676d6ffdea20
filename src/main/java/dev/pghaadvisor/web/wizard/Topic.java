package dev.pghaadvisor.web.wizard;

import java.util.List;

import dev.pghaadvisor.questionnaire.Prompt;
import dev.pghaadvisor.web.input.GivenAnswers;

/**
 * A section of the wizard.
 *
 * @param title the section's heading
 * @param open the questions whose options are always visible
 * @param folded the assumptions, which show only their answer until they are expanded
 */
record Topic(String title, List<QuestionView> open, List<QuestionView> folded) {

	static List<Topic> all(GivenAnswers given) {
		return given.answers()
			.questionnaire()
			.sections()
			.stream()
			.map((section) -> new Topic(section.title(), QuestionView.of(section, Prompt.Place.FIRST, given),
					QuestionView.of(section, Prompt.Place.DETAIL, given)))
			.toList();
	}

}
