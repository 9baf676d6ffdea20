package dev.pghaadvisor.questionnaire;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

/**
 * The answers to one question that can help to meet a requirement. None of them gives up
 * another requirement.
 *
 * @param with the requirements, by their questions' ids, or empty for all of them
 * @param from the answers that it can replace, or empty for all of them
 * @param options the answers to try, cheapest first
 * @param cost a remedy prefers the questions with the lowest cost
 */
public record Lever(@JsonSetter(nulls = Nulls.AS_EMPTY) List<String> with,
		@JsonSetter(nulls = Nulls.AS_EMPTY) List<String> from, List<String> options, int cost) {

	public Lever {
		with = List.copyOf(with);
		from = List.copyOf(from);
		options = List.copyOf(options);
	}

	public boolean helps(String requirement, String given) {
		return (this.with.isEmpty() || this.with.contains(requirement))
				&& (this.from.isEmpty() || this.from.contains(given));
	}

	/** The options that go further than the given answer. */
	public List<String> after(String option) {
		return this.options.subList(this.options.indexOf(option) + 1, this.options.size());
	}

}
