package dev.pghaadvisor.questionnaire;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every question, in order.
 *
 * @param sections the questions by topic
 * @param prompts one prompt per question, in the wizard's order
 */
public record Questionnaire(List<Section> sections, List<Prompt> prompts) {

	public Questionnaire {
		sections = List.copyOf(sections);
		Set<String> listed = prompts.stream().map(Prompt::question).collect(Collectors.toSet());
		prompts = Stream
			.concat(prompts.stream(),
					sections.stream()
						.flatMap((section) -> section.questions().stream())
						.filter((question) -> !listed.contains(question.id()))
						.map(Prompt::detail))
			.toList();
	}

	public Questionnaire(List<Section> sections) {
		this(sections, List.of());
	}

	/** The prompt for a question. */
	public Prompt prompt(String question) {
		return this.prompts.stream().filter((prompt) -> prompt.question().equals(question)).findFirst().orElseThrow();
	}

	public List<Question> questions() {
		return this.sections.stream().flatMap((section) -> section.questions().stream()).toList();
	}

	/** Returns whether a question with the given id exists. */
	public boolean asks(String id) {
		return this.prompts.stream().anyMatch((prompt) -> prompt.question().equals(id));
	}

	/** Returns whether the question exists and has this option. */
	public boolean offers(String id, String option) {
		return asks(id) && question(id).accepts(option);
	}

	/**
	 * Returns the question with the given id.
	 * @throws IllegalArgumentException if no question has this id
	 */
	public Question question(String id) {
		return questions().stream()
			.filter((question) -> question.id().equals(id))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("No question " + id));
	}

}
