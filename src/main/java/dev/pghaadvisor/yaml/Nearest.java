package dev.pghaadvisor.yaml;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

/** Finds the name that the user probably meant. */
public final class Nearest {

	/** Longer input is truncated to this length before comparison. */
	private static final int LONGEST = 64;

	private Nearest() {
	}

	/**
	 * Builds a hint for the end of a message, listing the closest name and all valid
	 * names.
	 */
	public static String hint(String typed, Collection<String> valid) {
		if (valid.isEmpty()) {
			return "there is nothing to choose from";
		}
		String all = "valid: " + String.join(", ", valid);
		String nearest = close(typed, valid);
		return (nearest != null) ? "did you mean '" + nearest + "'? (" + all + ")" : all;
	}

	/** Returns the closest name if the input looks like a typo. */
	public static @Nullable String close(String typed, Collection<String> valid) {
		if (valid.isEmpty()) {
			return null;
		}
		String nearest = of(typed, List.copyOf(valid));
		return (distance(typed, nearest) <= Math.max(2, typed.length() / 2)) ? nearest : null;
	}

	/** The valid name with the smallest edit distance. In a tie, the first name wins. */
	public static String of(String typed, List<String> valid) {
		return valid.stream().min(Comparator.comparingInt((name) -> distance(typed, name))).orElseThrow();
	}

	/** Computes the Levenshtein distance, keeping only one row in memory. */
	public static int distance(String typed, String name) {
		String text = typed.substring(0, Math.min(typed.length(), LONGEST));
		int[] row = new int[name.length() + 1];
		for (int column = 0; column < row.length; column++) {
			row[column] = column;
		}
		for (int line = 1; line <= text.length(); line++) {
			int diagonal = row[0];
			row[0] = line;
			for (int column = 1; column < row.length; column++) {
				int above = row[column];
				int change = diagonal + ((text.charAt(line - 1) == name.charAt(column - 1)) ? 0 : 1);
				row[column] = Math.min(change, Math.min(above, row[column - 1]) + 1);
				diagonal = above;
			}
		}
		return row[name.length()];
	}

}
