package dev.pghaadvisor.questionnaire;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.Nearest;
import dev.pghaadvisor.yaml.PlainText;

/**
 * A question in the questionnaire. The YAML keys "section" and "after" only position the
 * question on the page. The "key" property is left over from earlier releases.
 *
 * @param later what a new answer does to a running cluster, if that is known
 * @param helps the answers that remedies can suggest
 */
@JsonIgnoreProperties({ "section", "after", "key" })
public record Question(String id, String text, String why, Kind kind, List<Option> options,
		@JsonProperty("default") String defaultOption, NotSure notSure, Optional<ChangeEffect> later,
		@JsonSetter(nulls = Nulls.AS_EMPTY) List<Lever> helps) {

	private static final Pattern NAME = Pattern.compile("(?!(not-sure|design)$)[a-z0-9][a-z0-9.-]{0,39}");

	/** The answer for "I don't know". */
	public static final String NOT_SURE = "not-sure";

	/**
	 * A requirement's options are ordered from least to most strict. Options that
	 * describe circumstances have no order.
	 */
	public enum Kind {

		DEMAND, CIRCUMSTANCE

	}

	private static final List<String> NUMBERS = List.of("zero", "one", "two", "three", "four", "five", "six", "seven",
			"eight");

	public Question {
		options = List.copyOf(options);
		helps = List.copyOf(helps);
		List<String> ids = options.stream().map(Option::id).toList();
		Stream.concat(Stream.of(id), ids.stream()).filter((name) -> !NAME.matcher(name).matches()).forEach((name) -> {
			throw new IllegalArgumentException("'" + name
					+ "' is not a valid name. Use up to 40 lower-case letters, digits, dots and dashes. The names "
					+ "not-sure and design are reserved");
		});
		if (ids.size() < 2 || ids.size() > 30 || new HashSet<>(ids).size() < ids.size()) {
			throw new IllegalArgumentException("'" + id + "' needs 2 to 30 different options");
		}
		for (String option : List.of(defaultOption, notSure.option())) {
			if (!ids.contains(option)) {
				throw new IllegalArgumentException(
						"Unknown option '" + option + "' of '" + id + "': " + Nearest.hint(option, ids));
			}
		}
	}

	/**
	 * Returns the option with the given id.
	 * @throws IllegalArgumentException if no option has this id
	 */
	public Option option(String id) {
		for (Option option : this.options) {
			if (option.id().equals(id)) {
				return option;
			}
		}
		throw new IllegalArgumentException("No option " + id + " in " + this.id);
	}

	public Message wording() {
		return Message.written(key("text"), this.text);
	}

	public Message whyAsked() {
		return Message.written(key("why"), this.why);
	}

	public Message whyAssumed() {
		return Message.written(key("not-sure"), this.notSure.because());
	}

	public Message labelOf(Option option) {
		return Message.written(key(option.id() + ".label"), option.label());
	}

	public Message meaningOf(Option option) {
		return Message.written(key(option.id() + ".meaning"), option.meaning());
	}

	private String key(String field) {
		return "question." + this.id + "." + field;
	}

	/** The answers that can help with a requirement, if they replace the given one. */
	public Optional<Lever> lever(String requirement, String given) {
		return this.helps.stream().filter((lever) -> lever.helps(requirement, given)).findFirst();
	}

	/** Returns whether the answer is an option id or {@value #NOT_SURE}. */
	public boolean accepts(String answer) {
		return answer.equals(NOT_SURE) || this.options.stream().anyMatch((option) -> option.id().equals(answer));
	}

	/**
	 * Matches an option despite differences in case, quotes, dashes, units or digits.
	 * Returns the text unchanged if no option matches.
	 */
	public String meant(String typed) {
		if (accepts(typed)) {
			return typed;
		}
		String plain = letters(PlainText.of(typed));
		String word = plain.matches("[0-8]") ? NUMBERS.get(Integer.parseInt(plain)) : plain;
		return Stream.concat(this.options.stream().map(Option::id), Stream.of(NOT_SURE))
			.filter((id) -> letters(id).equals(word) || id.equals(plain + "s")
					|| (!word.equals(plain) && id.startsWith(word + "-")))
			.findFirst()
			.orElse(typed);
	}

	private static String letters(String text) {
		return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.]", "");
	}

}
