package dev.pghaadvisor.rules;

import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.pghaadvisor.text.Message;

/**
 * A test case for the rules: a realistic situation and the expected recommendation.
 *
 * @param id a short name
 * @param title a short description
 * @param told the situation as its owners would describe it
 * @param answers the answers that differ from the defaults
 * @param expected the expected settings, such as footprint and entry, or "blocked" with
 * the blocking rule
 * @param says rules or findings that a report must show
 * @param because the reason for the expected result
 */
public record Situation(String id, String title, String told, Map<String, String> answers, Map<String, String> expected,
		@JsonSetter(nulls = Nulls.AS_EMPTY) List<String> says, String because) {

	/** The key in {@code expected} for a blocking rule. */
	public static final String BLOCKED = "blocked";

	public Situation {
		says = List.copyOf(says);
	}

	public Message heading() {
		return Message.written("situation." + this.id + ".title", this.title);
	}

	public Message story() {
		return Message.written("situation." + this.id + ".told", this.told);
	}

	public Message reason() {
		return Message.written("situation." + this.id + ".because", this.because);
	}

}
