package dev.pghaadvisor.questionnaire;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Every question, in order. */
public final class Questionnaire {

	private final List<Section> sections;

	private final List<Question> questions;

	private final List<Prompt> prompts;

	private final Map<String, Question> questionsById = new HashMap<>();

	private final Map<String, Prompt> promptsById = new HashMap<>();

	public Questionnaire(List<Section> sections, List<Prompt> listed) {
		this.sections = List.copyOf(sections);
		this.questions = sections.stream().flatMap((section) -> section.questions().stream()).toList();
		this.questions.forEach((question) -> this.questionsById.putIfAbsent(question.id(), question));
		Set<String> placed = listed.stream().map(Prompt::question).collect(Collectors.toSet());
		this.prompts = Stream
			.concat(listed.stream(),
					this.questions.stream().filter((question) -> !placed.contains(question.id())).map(Prompt::detail))
			.toList();
		this.prompts.forEach((prompt) -> this.promptsById.putIfAbsent(prompt.question(), prompt));
	}

	public Questionnaire(List<Section> sections) {
		this(sections, List.of());
	}

	/** The questions by topic. */
	public List<Section> sections() {
		return this.sections;
	}

	/** One prompt per question, in the wizard's order. */
	public List<Prompt> prompts() {
		return this.prompts;
	}

	/** The prompt for a question. */
	public Prompt prompt(String question) {
		return Objects.requireNonNull(this.promptsById.get(question), question);
	}

	public List<Question> questions() {
		return this.questions;
	}

	/** Returns whether a question with the given id exists. */
	public boolean asks(String id) {
		return this.promptsById.containsKey(id);
	}

	/** Returns whether an omitted answer to this question follows from other answers. */
	public boolean suggests(String id) {
		return prompt(id).derive().isPresent();
	}

	/** States the default of each omitted answer that would otherwise be suggested. */
	public Map<String, String> withoutOpenAnswers(Map<String, String> answers) {
		Map<String, String> all = new LinkedHashMap<>(answers);
		this.questions.stream()
			.filter((question) -> suggests(question.id()))
			.forEach((question) -> all.putIfAbsent(question.id(), question.defaultOption()));
		return all;
	}

	/** A custom questionnaire can lack the answers that the code suggests. */
	public boolean offers(Map<String, String> answers) {
		return answers.entrySet().stream().allMatch((one) -> offers(one.getKey(), one.getValue()));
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
		Question question = this.questionsById.get(id);
		if (question == null) {
			throw new IllegalArgumentException("No question " + id);
		}
		return question;
	}

	Questionnaire withoutCase(String id) {
		return new Questionnaire(this.sections, this.prompts.stream().map((prompt) -> prompt.withoutCase(id)).toList());
	}

}
