package dev.pghaadvisor.questionnaire;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** Escapes and shortens user input for error messages. */
public final class Shown {

	private static final int LONGEST = 40;

	private Shown() {
	}

	/**
	 * Quotes up to 40 characters. Anything but printable ASCII is shown as its code
	 * point.
	 */
	public static String of(String text) {
		StringBuilder shown = new StringBuilder("\"");
		text.codePoints().limit(LONGEST).forEach((character) -> {
			if (character >= ' ' && character <= '~' && character != '"') {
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
