package dev.pghaadvisor.web.api;

import java.util.List;
import java.util.Set;

import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Section;
import dev.pghaadvisor.rules.RuleBook;

/**
 * The questionnaire as JSON. A requirement's options are listed from least to most
 * strict.
 *
 * @param rulesVersion a hash that changes whenever a rule file changes
 * @param sections the questions by section
 */
record QuestionnaireDocument(String rulesVersion, List<SectionDocument> sections) {

	/** Marks the questions that can change the design. */
	static QuestionnaireDocument of(RuleBook book, Set<String> deciding) {
		return new QuestionnaireDocument(book.version(),
				book.questionnaire()
					.sections()
					.stream()
					.map((section) -> SectionDocument.of(section, deciding))
					.toList());
	}

	record SectionDocument(String id, String title, List<QuestionDocument> questions) {

		static SectionDocument of(Section section, Set<String> deciding) {
			return new SectionDocument(section.id(), section.title(),
					section.questions()
						.stream()
						.map((question) -> QuestionDocument.of(question, deciding.contains(question.id())))
						.toList());
		}

	}

	record QuestionDocument(String id, String text, String why, String kind, boolean key, List<Option> options,
			String defaultOption, NotSureDocument notSure) {

		static QuestionDocument of(Question question, boolean key) {
			String kind = switch (question.kind()) {
				case DEMAND -> "demand";
				case CIRCUMSTANCE -> "circumstance";
			};
			return new QuestionDocument(question.id(), question.text(), question.why(), kind, key, question.options(),
					question.defaultOption(),
					new NotSureDocument(question.notSure().option(), question.notSure().because()));
		}

	}

	record NotSureDocument(String option, String because) {

	}

}
