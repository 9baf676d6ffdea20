package dev.pghaadvisor.questionnaire;

import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/** Escapes and shortens user input for error messages. */
public final class Shown {

	private static final int LONGEST = 40;

	private static final Pattern VISIBLE = Pattern.compile("[ \\p{L}\\p{N}\\p{P}\\p{S}]");

	private Shown() {
	}

	/**
	 * Quotes up to 40 characters. Those that can't be seen are shown as their code point.
	 */
	public static String of(String text) {
		StringBuilder shown = new StringBuilder("\"");
		text.codePoints().limit(LONGEST).forEach((character) -> {
			if (VISIBLE.matcher(Character.toString(character)).matches()) {
				shown.appendCodePoint(character);
			}
			else {
				shown.append(String.format("\\u%04x", character));
			}
		});
		shown.append('"');
		int length = text.codePointCount(0, text.length());
		if (length > LONGEST) {
			shown.append("... (").append(length).append(" characters)");
		}
		return shown.toString();
	}

	/** Describes the type of a JSON value. */
	public static String kind(@Nullable Object given) {
		if (given == null) {
			return "null";
		}
		if (given instanceof String text) {
			return "the text " + of(text);
		}
		if (given instanceof Number number) {
			return "the number " + of(number.toString());
		}
		if (given instanceof Boolean) {
			return "true or false";
		}
		return (given instanceof List<?>) ? "a list" : "an object";
	}

}
