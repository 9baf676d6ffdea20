package dev.pghaadvisor.request;

import java.util.regex.Pattern;

import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.MessageArguments;

/** Shortens user input to one line, so that it can be quoted in a response. */
public final class Printable {

	private static final int LONGEST = 60;

	private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Z}&&[^ ]]");

	/** Control characters and bidirectional marks. */
	private static final Pattern UNSEEN = Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\r\n\t]]");

	private Printable() {
	}

	/** Shortens the text to 60 printable characters. */
	public static String of(String typed) {
		String printable = UNPRINTABLE.matcher(typed.replaceAll("\\h", " ")).replaceAll("?");
		return (printable.codePointCount(0, printable.length()) > LONGEST)
				? printable.substring(0, printable.offsetByCodePoints(0, LONGEST)) + "..." : printable;
	}

	/** Removes unprintable characters without shortening the text. */
	public static String seen(String typed) {
		return UNSEEN.matcher(typed).replaceAll("");
	}

	/** Cleans the typed text in a message. */
	public static Message seen(Message message) {
		return MessageArguments.replace(message, (one) -> (one instanceof String typed) ? seen(typed) : one);
	}

}
