package dev.pghaadvisor.questionnaire;

import java.util.List;

/** Every question, in order. */
public record Questionnaire(List<Section> sections) {

	public Questionnaire {
		sections = List.copyOf(sections);
	}

	public List<Question> questions() {
		return this.sections.stream().flatMap((section) -> section.questions().stream()).toList();
	}

	/** Whether there is a question of that id. */
	public boolean asks(String id) {
		return questions().stream().anyMatch((question) -> question.id().equals(id));
	}

	/**
	 * The question with that id.
	 * @throws IllegalArgumentException if there is none
	 */
	public Question question(String id) {
		return questions().stream()
			.filter((question) -> question.id().equals(id))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("No question " + id));
	}

}
