package dev.pghaadvisor.yaml;

import java.text.Normalizer;
import java.util.regex.Pattern;

/**
 * Extracts a value from typed or pasted text. Only characters that can't be part of the
 * value are removed.
 */
public final class PlainText {

	/** Longer text is invalid anyway and is left unchanged. */
	private static final int LONGEST = 300;

	/**
	 * Invisible characters, such as zero-width spaces and the marks that Windows adds to
	 * copied text. Bidirectional overrides are not included.
	 */
	private static final Pattern UNSEEN = Pattern.compile("[\\u00ad\\u200b-\\u200f\\u202a\\u202c\\u2060\\ufeff]+");

	private static final Pattern BLANK = Pattern.compile("[\\p{Z}\\s]");

	/** Dashes that word processors and web pages use instead of a hyphen. */
	private static final Pattern DASH = Pattern.compile("[\\u2010-\\u2015\\u2212]");

	private static final String QUOTES = "\"'`\u00ab\u00bb\u2018\u2019\u201a\u201b\u201c\u201d\u201e\u201f";

	/** Punctuation that can follow a value. */
	private static final String ENDS = ",;:.";

	private PlainText() {
	}

	/** Strips surrounding whitespace, quotes and punctuation. */
	public static String of(String given) {
		String seen = UNSEEN.matcher(given).replaceAll("");
		int start = 0;
		int end = seen.length();
		while (start < end && isAround(seen.charAt(start))) {
			start++;
		}
		while (end > start && (isAround(seen.charAt(end - 1)) || ENDS.indexOf(seen.charAt(end - 1)) >= 0)) {
			end--;
		}
		if (end - start > LONGEST) {
			return given;
		}
		// NFKC converts the full-width characters from East Asian keyboards to ASCII.
		String text = Normalizer.normalize(seen.substring(start, end), Normalizer.Form.NFKC);
		return DASH.matcher(BLANK.matcher(text).replaceAll(" ")).replaceAll("-");
	}

	private static boolean isAround(char character) {
		return Character.isWhitespace(character) || Character.isSpaceChar(character) || QUOTES.indexOf(character) >= 0;
	}

}
