package dev.pghaadvisor.bundle;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Formats prose as {@code #} comment lines. */
final class Comments {

	private static final int WIDTH = 118;

	/** A run of characters without spaces or line separators. */
	private static final Pattern WORD = Pattern.compile("[^\\x00-\\x20\\x7f\\x85\\u2028\\u2029]+");

	private Comments() {
	}

	/**
	 * Wraps text into comment lines.
	 * @param text the prose, whose line breaks become spaces
	 * @param indent spaces before each line except the first, which the template indents
	 * @return the lines without a trailing line break
	 */
	static String lines(String text, int indent) {
		List<String> lines = new ArrayList<>();
		StringBuilder line = new StringBuilder("#");
		for (String word : WORD.matcher(text).results().map(MatchResult::group).toList()) {
			if (line.length() > 1 && indent + line.length() + 1 + word.length() > WIDTH) {
				lines.add(line.toString());
				line = new StringBuilder("#");
			}
			line.append(' ').append(word);
		}
		lines.add(line.toString());
		return String.join("\n" + " ".repeat(indent), lines);
	}

}
