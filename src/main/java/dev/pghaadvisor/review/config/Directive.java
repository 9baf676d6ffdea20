package dev.pghaadvisor.review.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.review.paste.Line;

/** A line of HAProxy's or Keepalived's config, split into words. */
public record Directive(Line line, List<String> words) {

	public static final Directive ABSENT = new Directive(Line.NONE, List.of());

	private static final Pattern TIME = Pattern.compile("(\\d{1,12})(us|ms|s|m|h|d)?");

	private static final Pattern PLACEHOLDER = Pattern.compile("<\\w[\\w .-]{0,60}>");

	private static final Map<String, Double> SECONDS = Map.of("us", 1e-6, "ms", 1e-3, "s", 1.0, "m", 60.0, "h", 3600.0,
			"d", 86_400.0);

	/** Splits a line at spaces, outside quotes and before a comment. */
	static Directive of(Line line, String comments) {
		List<String> words = new ArrayList<>();
		StringBuilder word = new StringBuilder();
		char quote = 0;
		// A placeholder such as <first host> is one word.
		String text = line.text().contains("<")
				? PLACEHOLDER.matcher(line.text()).replaceAll((found) -> found.group().replace(' ', '-')) : line.text();
		for (char next : (text + " ").toCharArray()) {
			if (quote != 0 ? next == quote : next == '"' || next == '\'') {
				quote = (quote != 0) ? 0 : next;
			}
			else if (quote == 0 && (word.isEmpty() || comments.equals("#")) && comments.indexOf(next) >= 0) {
				break;
			}
			else if (quote != 0 || !Character.isWhitespace(next)) {
				word.append(next);
			}
			else if (!word.isEmpty()) {
				words.add(word.toString());
				word.setLength(0);
			}
		}
		if (!word.isEmpty()) {
			words.add(word.toString().strip());
		}
		return new Directive(line, words);
	}

	public boolean isPresent() {
		return !this.words.isEmpty();
	}

	public boolean hasOpenQuote(String comments) {
		return (this.line.text().contains("\"") || this.line.text().contains("'")) && this.line.text()
			.replaceAll("\\\\.|\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|(?:" + comments + ").*", "")
			.matches(".*[\"'].*");
	}

	public Directive or(Directive other) {
		return isPresent() ? this : other;
	}

	public String word(int place) {
		return (place >= 0 && place < this.words.size()) ? this.words.get(place) : "";
	}

	/** The word after a keyword, or empty. */
	public String after(String keyword) {
		return this.words.contains(keyword) ? word(this.words.indexOf(keyword) + 1) : "";
	}

	public String last() {
		return word(this.words.size() - 1);
	}

	/** The last word as a number. */
	public double number(double otherwise) {
		return last().matches("[+-]?\\d{1,9}([.]\\d{1,9})?") ? Double.parseDouble(last()) : otherwise;
	}

	/**
	 * The last word as a time in HAProxy's units, where a bare number is milliseconds.
	 */
	public double seconds(double otherwise) {
		Matcher time = TIME.matcher(last());
		return time.matches()
				? Long.parseLong(time.group(1)) * SECONDS.getOrDefault(Objects.toString(time.group(2), "ms"), 1.0)
				: otherwise;
	}

	@Override
	public String toString() {
		return this.line.toString();
	}

}
