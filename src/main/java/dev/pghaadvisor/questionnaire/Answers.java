package dev.pghaadvisor.questionnaire;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.Nearest;
import org.jspecify.annotations.Nullable;

/** A complete set of answers, one per question. */
public final class Answers {

	/**
	 * Maximum number of errors to report. A request with more errors probably isn't a set
	 * of answers at all.
	 */
	private static final int MAX_ERRORS = 20;

	private final Questionnaire questionnaire;

	private final List<Answer> all;

	private final Map<String, Answer> byQuestion = new HashMap<>();

	private final Map<String, String> options = new HashMap<>();

	private final boolean recorded;

	private final Map<String, String> facts;

	private final Map<String, String> raw;

	private final Map<String, String> adjustments;

	private Answers(Questionnaire questionnaire, List<Answer> all, boolean recorded, Map<String, String> facts,
			Map<String, String> raw, Map<String, String> adjustments) {
		this.facts = facts;
		this.raw = raw;
		this.adjustments = adjustments;
		this.recorded = recorded;
		this.questionnaire = questionnaire;
		this.all = all;
		for (Answer answer : all) {
			this.byQuestion.put(answer.question().id(), answer);
			this.options.put(answer.question().id(), answer.option().id());
		}
	}

	/**
	 * Reads raw answers, and suggests the omitted ones as the wizard does.
	 * @throws InvalidAnswersException if a question or an option is unknown
	 */
	public static Answers of(Questionnaire questionnaire, Map<String, String> raw) {
		return of(questionnaire, raw, false, Map.of(), Map.of());
	}

	/**
	 * Reads the answers that a cluster was built with. An omitted one is its question's
	 * default, because a suggestion would change that cluster.
	 * @throws InvalidAnswersException if a question or an option is unknown
	 */
	public static Answers recorded(Questionnaire questionnaire, Map<String, String> raw) {
		return of(questionnaire, raw, true, Map.of(), Map.of());
	}

	private static Answers of(Questionnaire questionnaire, Map<String, String> raw, boolean recorded,
			Map<String, String> facts, Map<String, String> adjustments) {
		List<InputError> errors = new ArrayList<>();
		raw.forEach((id, option) -> {
			if (errors.size() < MAX_ERRORS && !questionnaire.asks(id)) {
				List<String> ids = questionnaire.questions().stream().map(Question::id).toList();
				errors.add(InputError.among(shown(id), withNearest(Message.of("input.no-question"), id, ids), ids));
			}
		});
		List<Answer> all = new ArrayList<>();
		for (Question question : questionnaire.questions()) {
			String given = raw.get(question.id());
			if (given == null || question.accepts(given)) {
				all.add(read(question, given));
			}
			else {
				List<String> valid = new ArrayList<>(question.options().stream().map(Option::id).toList());
				valid.add(Question.NOT_SURE);
				errors.add(InputError.among(question.id(),
						withNearest(Message.of("input.no-option", shown(given)), given, valid), valid));
			}
		}
		if (!errors.isEmpty()) {
			throw new InvalidAnswersException(errors);
		}
		all.replaceAll((answer) -> adjusted(answer, adjustments.get(answer.question().id())));
		Answers answers = new Answers(questionnaire, all, recorded, facts, new HashMap<>(raw), adjustments);
		// In the wizard's order, because an answer can follow from a derived answer.
		// The second pass is for cases that name a later question.
		for (int pass = 0; pass < 2; pass++) {
			questionnaire.prompts().forEach(answers::fillIn);
		}
		return answers;
	}

	private static Answer read(Question question, @Nullable String given) {
		if (given == null) {
			return new Answer(question, question.option(question.defaultOption()), AnswerSource.DEFAULTED);
		}
		return given.equals(Question.NOT_SURE)
				? new Answer(question, question.option(question.notSure().option()), AnswerSource.ASSUMED)
				: new Answer(question, question.option(given), AnswerSource.GIVEN);
	}

	private static Answer adjusted(Answer answer, @Nullable String option) {
		boolean omitted = answer.source() == AnswerSource.DEFAULTED;
		return (option == null || !omitted && answer.option().id().equals(option)) ? answer
				: new Answer(answer.question(), answer.question().option(option),
						omitted ? AnswerSource.DERIVED : AnswerSource.CHANGED);
	}

	/** Only called before the answers are handed out. */
	private void fillIn(Prompt prompt) {
		Answer omitted = answer(prompt.question());
		if (omitted.source() != AnswerSource.DEFAULTED || !derives(prompt.question())) {
			return;
		}
		String option = prompt.derived(this);
		if (!option.equals(omitted.option().id())) {
			Answer derived = new Answer(omitted.question(), omitted.question().option(option), AnswerSource.DERIVED);
			this.all.replaceAll((answer) -> (answer == omitted) ? derived : answer);
			this.byQuestion.put(prompt.question(), derived);
			this.options.put(prompt.question(), option);
		}
	}

	/** Returns whether the user left this answer to the advisor. */
	public boolean isOpen(String question) {
		return this.questionnaire.asks(question) && this.questionnaire.prompt(question).follows(this);
	}

	/** Returns whether the user answered this question, which a custom one can lack. */
	public boolean isAsked(String question) {
		return this.raw.containsKey(question);
	}

	/**
	 * The user's own answer. If they gave none, this is our suggestion, or else the fixed
	 * default.
	 */
	public Answer unadjusted(String question) {
		Answer answer = answer(question);
		boolean suggested = !isAsked(question) && derives(question);
		return (this.adjustments.containsKey(question) && !suggested) ? read(answer.question(), this.raw.get(question))
				: answer;
	}

	/**
	 * The user's own answer, or the one that the cluster was planned with if they gave
	 * none.
	 */
	public Answer statedOrChosen(String question) {
		return isAsked(question) ? unadjusted(question) : answer(question);
	}

	/** Returns whether this question's answer is derived if the user leaves it out. */
	public boolean derives(String question) {
		return !this.recorded && this.questionnaire.suggests(question);
	}

	/** Returns whether these are {@link #recorded} answers, none of which we replace. */
	public boolean isRecorded() {
		return this.recorded;
	}

	/** Returns whether every question has a stated answer, as in a loaded file's form. */
	public boolean isComplete() {
		return this.raw.size() == this.all.size();
	}

	/** The selected option for each question. */
	public Map<String, String> options() {
		return Collections.unmodifiableMap(this.options);
	}

	public String option(String questionId) {
		return answer(questionId).option().id();
	}

	/** The typed value of an answer. */
	public <T> T get(Choice.Asked<T> choice) {
		return choice.read(option(choice.id()));
	}

	public Answer answer(String id) {
		Answer answer = this.byQuestion.get(id);
		if (answer == null) {
			throw new IllegalArgumentException("No question " + id);
		}
		return answer;
	}

	public List<Answer> all() {
		return Collections.unmodifiableList(this.all);
	}

	/**
	 * Returns the request that leads to these answers. It keeps a stated answer that
	 * equals the default.
	 */
	public Map<String, String> given() {
		Map<String, String> given = new LinkedHashMap<>();
		for (Answer answer : this.all) {
			String stated = this.raw.get(answer.question().id());
			if (stated != null) {
				given.put(answer.question().id(), stated);
			}
		}
		return this.recorded ? this.questionnaire.withoutOpenAnswers(given) : given;
	}

	/**
	 * Returns the request that gives exactly these answers, whatever later rules suggest.
	 * It only omits the defaults that are never derived.
	 */
	public Map<String, String> settled() {
		return this.questionnaire.withoutOpenAnswers(unusual());
	}

	/** Returns the answers that differ from their question's default, and "not sure". */
	public Map<String, String> unusual() {
		Map<String, String> unusual = new LinkedHashMap<>();
		for (Answer answer : this.all) {
			if (answer.source() == AnswerSource.ASSUMED) {
				unusual.put(answer.question().id(), Question.NOT_SURE);
			}
			else if (!answer.option().id().equals(answer.question().defaultOption())) {
				unusual.put(answer.question().id(), answer.option().id());
			}
		}
		return unusual;
	}

	public Answers with(Map<String, String> change) {
		Map<String, String> request = new HashMap<>(this.raw);
		request.putAll(change);
		Map<String, String> kept = new HashMap<>(this.adjustments);
		kept.keySet().removeAll(change.keySet());
		return of(this.questionnaire, request, this.recorded, this.facts, kept);
	}

	/**
	 * Replaces answers on the user's behalf. Unlike {@link #with}, they never count as
	 * the user's own.
	 */
	public Answers adjusted(Map<String, String> change) {
		Map<String, String> all = new HashMap<>(this.adjustments);
		all.putAll(change);
		return of(this.questionnaire, this.raw, this.recorded, this.facts, all);
	}

	/**
	 * Derives the omitted answers again, from facts that replace some of the given ones,
	 * such as the real number of hosts.
	 */
	public Answers knowing(Map<String, String> facts) {
		return of(this.questionnaire, this.raw, this.recorded, Map.copyOf(facts), this.adjustments);
	}

	/**
	 * Derives the omitted answers again, without one of the named cases in wizard.yaml.
	 */
	public Answers withoutCase(String id) {
		return of(this.questionnaire.withoutCase(id), this.raw, this.recorded, this.facts, this.adjustments);
	}

	/** The options that suggestions follow. */
	Map<String, String> known() {
		if (this.facts.isEmpty()) {
			return options();
		}
		Map<String, String> known = new HashMap<>(this.options);
		known.putAll(this.facts);
		return known;
	}

	/**
	 * Returns whether the answer is one of these options. A custom questionnaire can lack
	 * the question.
	 */
	public boolean is(String question, String... options) {
		return List.of(options).contains(this.options.getOrDefault(question, ""));
	}

	private static Message withNearest(Message reason, String typed, List<String> valid) {
		String nearest = Nearest.close(typed, valid);
		return (nearest != null) ? Message.of("input.closest", reason, nearest) : reason;
	}

	/**
	 * Makes user input safe to display by shortening it and removing control characters
	 * and bidirectional marks.
	 */
	private static String shown(String typed) {
		String text = typed.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
		return (text.length() <= 60) ? text : text.substring(0, 60) + "...";
	}

	public Questionnaire questionnaire() {
		return this.questionnaire;
	}

}
