package dev.pghaadvisor.advice.earlier;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.questionnaire.Question;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.rules.RuleBook;
import org.jspecify.annotations.Nullable;

/**
 * The answers in an answers.yaml file. If a question was added after the file was
 * written, its answer is filled in to match the running cluster.
 *
 * @param answers the selected option for each question, including filled-in answers
 * @param unasked the answers filled in for newer questions
 * @param built the cluster layout inferred from the release, or empty if the file
 * includes a layout or none can be inferred
 */
public record EarlierAnswers(Map<String, String> answers, List<Unasked> unasked, Map<String, String> built) {

	/**
	 * Answers that match the behaviour of the first release, which didn't ask these
	 * questions.
	 */
	private static final Map<String, String> BEFORE = Map.of("encryption", "plain");

	public EarlierAnswers {
		answers = Collections.unmodifiableMap(new LinkedHashMap<>(answers));
		unasked = List.copyOf(unasked);
		built = Map.copyOf(built);
	}

	/**
	 * A question and its assigned answer.
	 *
	 * @param id the question's id
	 * @param question the question's text
	 * @param option the answer's id
	 * @param answer the answer's text
	 */
	public record Unasked(String id, String question, String option, String answer) {

	}

	/**
	 * Reads the answers from a file.
	 * @param typed the selected option for each question, as written in the file
	 * @param inventory the inventory in the API's format
	 * @param rulesVersion the file's rules version, or null if the file is not from a
	 * bundle
	 */
	public static EarlierAnswers ofFile(RuleBook book, Map<String, String> typed, Map<String, ?> inventory,
			@Nullable String rulesVersion) {
		Map<String, String> answers = new LinkedHashMap<>(typed);
		book.questionnaire()
			.questions()
			.forEach((question) -> answers.computeIfPresent(question.id(), (id, answer) -> question.meant(answer)));
		if (rulesVersion == null || Built.FIELDS.stream().anyMatch(inventory::containsKey)) {
			return new EarlierAnswers(answers, List.of(), Map.of());
		}
		Released release = Released.of(rulesVersion, answers);
		Built built = (inventory.get("hosts") instanceof List<?> hosts)
				? release.built(options(book.questionnaire(), answers), hosts.size()) : null;
		return completed(release, book.questionnaire(), answers, (built != null) ? built.toMap() : Map.of());
	}

	/** Fills in defaults, and replaces "not sure" with the option that it stands for. */
	private static Map<String, String> options(Questionnaire questionnaire, Map<String, String> answers) {
		Map<String, String> options = new LinkedHashMap<>();
		for (Question question : questionnaire.questions()) {
			String answer = answers.getOrDefault(question.id(), question.defaultOption());
			options.put(question.id(), answer.equals(Question.NOT_SURE) ? question.notSure().option() : answer);
		}
		return options;
	}

	/** Reads the answers from a stored report, which omits defaults. */
	public static EarlierAnswers ofReport(RuleBook book, Map<String, String> answers, String rulesVersion) {
		return Released.FIRST.has(rulesVersion) ? completed(Released.FIRST, book.questionnaire(), answers, Map.of())
				: new EarlierAnswers(answers, List.of(), Map.of());
	}

	private static EarlierAnswers completed(Released release, Questionnaire questionnaire, Map<String, String> answers,
			Map<String, String> built) {
		Map<String, String> all = new LinkedHashMap<>(answers);
		List<Unasked> unasked = new ArrayList<>();
		for (Question question : questionnaire.questions()) {
			String before = (release == Released.FIRST) ? BEFORE.get(question.id()) : null;
			if (before != null && question.accepts(before) && all.putIfAbsent(question.id(), before) == null) {
				unasked.add(new Unasked(question.id(), question.text(), before, question.option(before).label()));
			}
		}
		return new EarlierAnswers(all, unasked, built);
	}

}
