package dev.pghaadvisor.review.edit;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.review.paste.Collected;

/**
 * The changes to one file. It holds no secret, so its hunks have at most one line of
 * context.
 */
public record FileDiff(String file, List<Hunk> hunks) {

	/**
	 * @param before the number of old lines before the hunk
	 * @param rows each line with its sign and its line end
	 */
	public record Hunk(int before, List<String> rows) {

		int count(char without) {
			return (int) this.rows.stream().filter((row) -> row.charAt(0) != without).count();
		}

	}

	/**
	 * @param rows the whole file, each line with its sign
	 */
	static FileDiff of(String file, List<String> rows) {
		List<Hunk> hunks = new ArrayList<>();
		int added = 0;
		int start = 0;
		while (start < rows.size()) {
			int end = start;
			while (isChanged(rows, end) || (end > start && isContext(rows, end) && isChanged(rows, end + 1))) {
				end++;
			}
			if (end > start) {
				Hunk hunk = hunk(rows, start, end, start - added);
				hunks.add(hunk);
				added += (int) rows.subList(start, end).stream().filter((row) -> row.startsWith("+")).count();
			}
			start = end + 1;
		}
		return new FileDiff(file, hunks);
	}

	/** patch takes context on only one side to mean the start or the end of the file. */
	private static Hunk hunk(List<String> rows, int start, int end, int before) {
		boolean above = isContext(rows, start - 1);
		boolean below = isContext(rows, end);
		if ((above || start == 0) && (below || end == rows.size())) {
			return new Hunk(before - (above ? 1 : 0),
					List.copyOf(rows.subList(start - (above ? 1 : 0), end + (below ? 1 : 0))));
		}
		List<String> own = new ArrayList<>(rows.subList(start, end));
		if ((above || below) && own.stream().allMatch((row) -> row.startsWith("+"))) {
			// Rewriting a neighbour lets patch check the place.
			String neighbour = rows.get(above ? start - 1 : end).substring(1);
			own.add(above ? 0 : own.size(), "+" + neighbour);
			own.add(0, "-" + neighbour);
			return new Hunk(before - (above ? 1 : 0), own);
		}
		return new Hunk(before, own);
	}

	private static boolean isChanged(List<String> rows, int place) {
		return place < rows.size() && !rows.get(place).startsWith(" ");
	}

	private static boolean isContext(List<String> rows, int place) {
		return place >= 0 && place < rows.size() && SafeLines.asContext(rows.get(place));
	}

	/**
	 * The unified diff for {@code patch -p1}. A collected file's path starts with its
	 * host.
	 */
	public String text() {
		String host = Collected.host(this.file);
		String path = this.file.substring(host.isEmpty() ? 0 : host.length() + 1).replaceFirst("^[.]?/", "")
				+ (this.file.contains(" ") ? "\t" : "");
		StringBuilder text = new StringBuilder("--- " + (host.isEmpty() ? "a" : host) + "/" + path + "\n+++ "
				+ (host.isEmpty() ? "b" : host) + "/" + path + "\n");
		int shift = 0;
		for (Hunk hunk : this.hunks) {
			int old = hunk.count('+');
			text.append("@@ -" + (hunk.before + Math.min(1, old)) + "," + old + " +" + (hunk.before + shift + 1) + ","
					+ hunk.count('-') + " @@\n");
			hunk.rows.forEach(
					(row) -> text.append(row).append(row.endsWith("\n") ? "" : "\n\\ No newline at end of file\n"));
			shift += hunk.count('-') - old;
		}
		return text.toString();
	}

}
