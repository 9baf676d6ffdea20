package dev.pghaadvisor.text;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * A part of a sentence. Backticks in the message's pattern mark it as a command or a
 * link.
 */
public record Prose(String text, boolean marked) {

	public static List<Prose> of(String markup) {
		String[] parts = markup.split("`");
		return IntStream.range(0, parts.length).mapToObj((place) -> new Prose(parts[place], place % 2 == 1)).toList();
	}

	public static List<Prose> inMarkdown(Message sentence) {
		return of(new Wording(Medium.MARKDOWN, Locale.ENGLISH, (written) -> false).of(sentence));
	}

}
