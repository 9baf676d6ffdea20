package dev.pghaadvisor.review.edit;

import java.util.regex.Matcher;

import dev.pghaadvisor.review.paste.Line;

/**
 * Changes or adds one line. The pattern works on the line as it was saved, so its spacing
 * stays.
 *
 * @param model the line that the pattern turns into the new text
 */
public record Edit(String file, int line, Position position, int model, String pattern, String replacement) {

	private static final String INDENTATION = "^([\\s>]*+)";

	public enum Position {

		BEFORE, INSTEAD, AFTER

	}

	public static Edit replace(Line line, String pattern, String replacement) {
		return new Edit(line.file(), line.number(), Position.INSTEAD, line.number(), pattern, replacement);
	}

	/** Replaces the word after a key, and keeps its quotes. */
	public static Edit value(Line line, String key, String value) {
		return replace(line,
				"(?i)((?<![a-z])" + key.replace("-", "[-_]") + "[\"']?(?:\\s*+[:=]\\s*+|\\s++)[\"']?)[^\\s\"'#;,}]++",
				"$1" + Matcher.quoteReplacement(value));
	}

	/** Adds words at the end of the line. */
	static Edit append(Line line, String words) {
		return replace(line, "^([^#]*[^#\\s])", "$1 " + Matcher.quoteReplacement(words));
	}

	public static Edit commentOut(Line line) {
		return replace(line, INDENTATION + "(?=[^{}]*$)", "$1# ");
	}

	/** Adds a line that is indented like its model. */
	public static Edit insert(Position position, Line line, Line model, String text) {
		return new Edit(line.file(), line.number(), position, model.number(), INDENTATION + ".*",
				"$1" + Matcher.quoteReplacement(text));
	}

}
