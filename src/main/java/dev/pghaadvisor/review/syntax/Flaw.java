package dev.pghaadvisor.review.syntax;

import dev.pghaadvisor.review.paste.Line;

/**
 * A line that rules out a Yes.
 *
 * @param why the last part of the key of the sentence that explains a fault, or empty if
 * the line just isn't understood
 * @param certain whether the fault keeps the program from starting
 */
public record Flaw(Line line, String why, boolean certain) {

	static Flaw unknown(Line line) {
		return new Flaw(line, "", false);
	}

	static Flaw refused(Line line) {
		return new Flaw(line, "refused", true);
	}

}
