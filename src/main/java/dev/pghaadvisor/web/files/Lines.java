package dev.pghaadvisor.web.files;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.github.difflib.DiffUtils;

/** Splits a file into rows, with content on the left and comments on the right. */
final class Lines {

	private static final Pattern REASON = Pattern.compile("\\s*#(?!!) ?(.*)");

	private static final Pattern KEY = Pattern.compile("(\\s*(?:- )?)([A-Za-z_][A-Za-z0-9_./-]*)(.*)");

	/** Highlights quoted text, variables and numbers in every file format. */
	private static final Pattern WORD = Pattern.compile(
			"(?<string>\"[^\"]*\"|'[^']*')|(?<variable>\\$\\w+|\\$[{][^}]*}|[{][{][^}]*}})|(?<amount>(?<![\\w./:-])\\d+(?:[.]\\d+)?(?:ms|s|min|h|d|kB|MB|GB|%|m)?(?![\\w./:-]))");

	private static final List<String> KINDS = List.of("string", "variable", "amount");

	/** Files in which a hash sign doesn't start a comment. */
	private static final Pattern PROSE = Pattern.compile(".*[.](md|html|json)");

	/**
	 * A line of the file with the comment above it.
	 *
	 * @param number the line number, starting at 1
	 * @param indent leading whitespace
	 * @param key the first word, if it is a setting's name
	 * @param rest the remaining tokens
	 * @param reason the comment, or empty if there is none
	 * @param changed whether the other file has a different line here
	 */
	record Row(int number, String indent, String key, List<Token> rest, String reason, boolean changed) {

		Row with(Marks marks) {
			return new Row(this.number, this.indent, this.key,
					this.rest.stream().flatMap((token) -> marks.split(token).stream()).toList(), this.reason,
					this.changed);
		}

		/** Returns whether the row has a comment, but no line that it explains. */
		public boolean isOnlyReason() {
			return !this.reason.isEmpty() && this.key.isEmpty() && this.rest.isEmpty();
		}

	}

	/**
	 * A token in a line.
	 *
	 * @param kind string, variable, amount, or one of the {@link Marks}. Empty for other
	 * text
	 */
	record Token(String kind, String text) {

	}

	private Lines() {
	}

	/**
	 * Splits a file into rows. A standalone comment is a row without text.
	 * @param other the text to compare with. Pass the same text to skip the comparison
	 */
	static List<Row> of(String path, String text, String other) {
		List<String> lines = text.lines().toList();
		Set<Integer> changed = text.equals(other) ? Set.of() : changed(lines, other.lines().toList());
		boolean prose = PROSE.matcher(path).matches();
		List<Row> rows = new ArrayList<>();
		List<String> reason = new ArrayList<>();
		boolean marked = false;
		for (int index = 0; index < lines.size(); index++) {
			String line = lines.get(index);
			Matcher comment = REASON.matcher(line);
			marked |= changed.contains(index);
			if (!prose && comment.matches()) {
				reason.add(comment.group(1));
				if (index + 1 < lines.size() && !lines.get(index + 1).isBlank()) {
					continue;
				}
				line = "";
			}
			rows.add(row(index + 1, line, prose, String.join(" ", reason), marked));
			reason.clear();
			marked = false;
		}
		return rows;
	}

	private static Row row(int number, String line, boolean prose, String reason, boolean changed) {
		Matcher key = KEY.matcher(line);
		if (prose) {
			return new Row(number, "", "", line.isEmpty() ? List.of() : List.of(new Token("", line)), reason, changed);
		}
		return key.matches() ? new Row(number, key.group(1), key.group(2), tokens(key.group(3)), reason, changed)
				: new Row(number, "", "", tokens(line), reason, changed);
	}

	private static List<Token> tokens(String text) {
		List<Token> tokens = new ArrayList<>();
		Matcher word = WORD.matcher(text);
		int end = 0;
		while (word.find()) {
			if (word.start() > end) {
				tokens.add(new Token("", text.substring(end, word.start())));
			}
			String kind = KINDS.stream().filter((one) -> word.group(one) != null).findFirst().orElse("");
			tokens.add(new Token(kind, word.group()));
			end = word.end();
		}
		if (end < text.length()) {
			tokens.add(new Token("", text.substring(end)));
		}
		return tokens;
	}

	private static Set<Integer> changed(List<String> lines, List<String> other) {
		Set<Integer> changed = new HashSet<>();
		DiffUtils.diff(other, lines).getDeltas().forEach((delta) -> {
			int from = delta.getTarget().getPosition();
			for (int line = from; line < from + Math.max(1, delta.getTarget().size()); line++) {
				changed.add(Math.min(line, lines.size() - 1));
			}
		});
		return changed;
	}

}
