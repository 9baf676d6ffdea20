package dev.pghaadvisor.web.wizard;

import java.util.List;
import java.util.stream.Stream;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;

/**
 * Lines of a config file for the panel beside the questions. Comments are left out unless
 * nothing else changed.
 *
 * @param onlyComments whether all settings stayed the same
 */
record Excerpt(List<Row> rows, boolean onlyComments) {

	private static final int CONTEXT = 2;

	/** Number of diff header lines: two file names and the first hunk's position. */
	private static final int DIFF_HEADER = 3;

	/** A line, marked as in a unified diff: plus, minus or a space. */
	record Row(String mark, String text) {
	}

	static Excerpt whole(List<String> lines) {
		return new Excerpt(settings(lines).stream().map((line) -> new Row(" ", line)).toList(), false);
	}

	static Excerpt between(List<String> before, List<String> after) {
		List<Row> settings = diff(settings(before), settings(after));
		return settings.isEmpty() ? new Excerpt(diff(before, after), true) : new Excerpt(settings, false);
	}

	private static List<Row> diff(List<String> before, List<String> after) {
		// Myers' algorithm takes quadratic time for a new or removed file.
		if (before.isEmpty() || after.isEmpty()) {
			return Stream
				.concat(before.stream().map((line) -> new Row("-", line)),
						after.stream().map((line) -> new Row("+", line)))
				.toList();
		}
		return UnifiedDiffUtils.generateUnifiedDiff("before", "after", before, DiffUtils.diff(before, after), CONTEXT)
			.stream()
			.skip(DIFF_HEADER)
			.map((line) -> line.startsWith("@@") ? new Row(" ", "…") : new Row(line.substring(0, 1), line.substring(1)))
			.toList();
	}

	private static List<String> settings(List<String> lines) {
		return lines.stream().filter((line) -> !line.isBlank() && !line.strip().startsWith("#")).toList();
	}

}
