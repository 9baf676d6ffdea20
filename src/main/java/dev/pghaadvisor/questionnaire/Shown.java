package dev.pghaadvisor.questionnaire;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** Escapes and shortens user input for error messages. */
public final class Shown {

	private static final int LONGEST = 40;

	private static final String SHORTENED = "input.shortened";

	private static final Pattern VISIBLE = Pattern.compile("[ \\p{L}\\p{N}\\p{P}\\p{S}]");

	private Shown() {
	}

	/** Quotes up to 40 characters. */
	public static Message of(String text) {
		int length = text.codePointCount(0, text.length());
		return (length > LONGEST) ? Message.of(SHORTENED, visible(text), length)
				: Message.of("input.quoted", visible(text));
	}

	/**
	 * Returns whether a reason quotes only the start of a text, and states its length.
	 */
	public static boolean isShortenedIn(Message reason) {
		return reason.arguments()
			.stream()
			.anyMatch((one) -> one instanceof Message shown && shown.key().equals(SHORTENED));
	}

	/**
	 * The first 40 characters. Those that can't be seen are shown as their code point.
	 */
	public static String visible(String text) {
		return text.codePoints()
			.limit(LONGEST)
			.mapToObj((character) -> VISIBLE.matcher(Character.toString(character)).matches()
					? Character.toString(character) : String.format("\\u%04x", character))
			.collect(Collectors.joining());
	}

	/** Describes the type of a JSON value. */
	public static Message kind(@Nullable Object given) {
		return switch (given) {
			case null -> Message.plain("null");
			case String text -> Message.of("input.kind.text", of(text));
			case Number number -> Message.of("input.kind.number", of(number.toString()));
			case Boolean _ -> Message.of("input.kind.boolean");
			case List<?> _ -> Message.of("input.kind.list");
			default -> Message.of("input.kind.object");
		};
	}

}
