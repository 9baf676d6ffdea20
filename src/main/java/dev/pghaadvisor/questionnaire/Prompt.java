package dev.pghaadvisor.questionnaire;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.pghaadvisor.text.Message;

/**
 * A question's position in the wizard and the conditions for showing it.
 *
 * @param question the question's id
 * @param place the part of the wizard that shows the question, which defaults to the
 * details section
 * @param label a short name for the question (can be empty)
 * @param assume for each option, a clause that completes "We assume that"
 * @param when the answers that make the question relevant
 * @param open the answers that unfold the assumptions of the question's topic
 * @param derive how an omitted answer follows from the others
 */
public record Prompt(String question, Optional<Place> place, @JsonSetter(nulls = Nulls.AS_EMPTY) String label,
		@JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> assume,
		@JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, List<String>> when,
		@JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, List<String>> open, Optional<Derivation> derive) {

	/** Form value that represents the derived option. */
	public static final String DERIVED = "derived";

	/**
	 * Parts of the wizard. A follow-up belongs to the closest preceding FIRST question.
	 */
	public enum Place {

		FIRST, @JsonProperty("follow-up")
		FOLLOW_UP, DETAIL, HOSTS

	}

	/**
	 * An answer that is derived from another answer.
	 *
	 * @param from the source question
	 * @param note a note that explains where the answer comes from
	 * @param options maps each option of the source question to the derived option
	 * @param cases exceptions that depend on further answers
	 */
	public record Derivation(String from, String note, Map<String, String> options,
			@JsonSetter(nulls = Nulls.AS_EMPTY) List<Case> cases) {

	}

	/**
	 * The option to suggest if every condition holds.
	 *
	 * @param id a name by which code can leave the case out (can be empty)
	 */
	public record Case(@JsonSetter(nulls = Nulls.AS_EMPTY) String id, Map<String, List<String>> when, String then) {

		boolean holds(Map<String, String> options) {
			for (Map.Entry<String, List<String>> one : this.when.entrySet()) {
				if (!one.getValue().contains(options.getOrDefault(one.getKey(), ""))) {
					return false;
				}
			}
			return true;
		}

	}

	static Prompt detail(Question question) {
		return new Prompt(question.id(), Optional.empty(), "", Map.of(), Map.of(), Map.of(), Optional.empty());
	}

	Prompt withoutCase(String id) {
		Optional<Derivation> others = this.derive.map((way) -> new Derivation(way.from(), way.note(), way.options(),
				way.cases().stream().filter((one) -> !one.id().equals(id)).toList()));
		return new Prompt(this.question, this.place, this.label, this.assume, this.when, this.open, others);
	}

	public boolean isAt(Place wanted) {
		return this.place.orElse(Place.DETAIL) == wanted;
	}

	/**
	 * Returns whether these answers make the question relevant, or the user has already
	 * answered it.
	 */
	public boolean matters(Answers answers) {
		boolean overridden = answers.isAsked(this.question)
				&& (answers.derives(this.question) || answers.unusual().containsKey(this.question));
		return overridden || this.when.entrySet()
			.stream()
			.allMatch((condition) -> condition.getValue().contains(answers.option(condition.getKey())));
	}

	/** Returns whether these answers make the question too important to stay folded. */
	public boolean isOpen(Answers answers) {
		return !this.open.isEmpty() && new Case("", this.open, "").holds(answers.options());
	}

	/**
	 * Returns the option derived from the other answers, falling back to the default.
	 */
	public String derived(Answers answers) {
		Question asked = answers.answer(this.question).question();
		Map<String, String> known = answers.known();
		// A custom questionnaire can lack the option of a shipped case.
		return this.derive
			.flatMap((way) -> way.cases()
				.stream()
				.filter((one) -> one.holds(known) && asked.accepts(one.then()) && !one.then().equals(Question.NOT_SURE))
				.map(Case::then)
				.findFirst()
				.or(() -> Optional.ofNullable(way.options().get(known.get(way.from())))))
			.orElse(asked.defaultOption());
	}

	/** Returns whether the user left this answer to the advisor. */
	public boolean follows(Answers answers) {
		AnswerSource source = answers.answer(this.question).source();
		return answers.derives(this.question) && (source == AnswerSource.DERIVED || source == AnswerSource.DEFAULTED);
	}

	/**
	 * Lists this prompt's references to questions and options that aren't in the
	 * questionnaire.
	 */
	public List<String> unknownIn(Questionnaire questionnaire) {
		Map<String, Collection<String>> named = new LinkedHashMap<>(this.when);
		named.put(this.question, List.of());
		this.derive.ifPresent((way) -> {
			named.merge(way.from(), way.options().keySet(),
					(some, more) -> Stream.concat(some.stream(), more.stream()).toList());
			named.put(this.question, way.options().values());
		});
		return named.entrySet()
			.stream()
			.flatMap((entry) -> questionnaire.asks(entry.getKey())
					? entry.getValue()
						.stream()
						.filter((option) -> !questionnaire.question(entry.getKey()).accepts(option))
					: Stream.of(entry.getKey()))
			.toList();
	}

	public Message shortLabel() {
		return Message.written("question." + this.question + ".label", this.label);
	}

	/** The clause for an option, which is empty if the rule folder has none. */
	public Message assumed(String option) {
		return Message.written("question." + this.question + "." + option + ".assumed",
				this.assume.getOrDefault(option, ""));
	}

	public Message origin() {
		return Message.written("question." + this.question + ".note", this.derive.map(Derivation::note).orElse(""));
	}

}
