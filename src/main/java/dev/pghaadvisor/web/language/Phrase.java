package dev.pghaadvisor.web.language;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sentence with placeholders. {@code {n}} is a number, and any other lowercase letter
 * is translatable text. A capital letter is literal text, such as a name.
 */
final class Phrase {

	private static final Pattern GAP = Pattern.compile("[{]([a-zA-Z][0-9]?)[}]");

	/** A number with a decimal point or comma. */
	private static final String NUMBER = "[0-9]+(?:[.,][0-9]+)?";

	/**
	 * Pattern for a literal placeholder: one word or a comma-separated list. A wider
	 * pattern would capture prose and copy it untranslated.
	 */
	private static final String WORDS = "\\S+(?:, \\S+)*";

	/** User input, possibly empty. */
	private static final String QUOTED = "[^\"]*";

	private final String start;

	private final Pattern english;

	private final List<String> gaps = new ArrayList<>();

	private final String translated;

	private final int letters;

	/**
	 * @throws IllegalArgumentException if the placeholders differ, or the English phrase
	 * has too little text outside them
	 */
	Phrase(String english, String translated) {
		StringBuilder pattern = new StringBuilder();
		Matcher gap = GAP.matcher(english);
		int end = 0;
		int letters = 0;
		while (gap.find()) {
			String before = english.substring(end, gap.start());
			letters += before.length();
			boolean quoted = before.endsWith("\"") && english.startsWith("\"", gap.end());
			pattern.append(Pattern.quote(before))
				.append('(')
				.append(isNumber(gap.group(1)) ? NUMBER : !isKept(gap.group(1)) ? ".+?" : quoted ? QUOTED : WORDS)
				.append(')');
			this.gaps.add(gap.group(1));
			end = gap.end();
		}
		String rest = english.substring(end);
		this.letters = letters + rest.length();
		this.english = Pattern.compile(pattern.append(Pattern.quote(rest)).toString());
		this.start = english.substring(0, Math.max(0, english.indexOf('{')));
		this.translated = translated;
		if (this.letters < 1 || !this.gaps.stream().sorted().toList().equals(placeholdersOf(translated))) {
			throw new IllegalArgumentException("\"" + english + "\" does not match \"" + translated + "\"");
		}
	}

	private static boolean isNumber(String gap) {
		return gap.charAt(0) == 'n';
	}

	private static boolean isKept(String gap) {
		return Character.isUpperCase(gap.charAt(0));
	}

	private static List<String> placeholdersOf(String text) {
		return GAP.matcher(text).results().map((gap) -> gap.group(1)).sorted().toList();
	}

	static boolean hasPlaceholders(String text) {
		return GAP.matcher(text).find();
	}

	/**
	 * Length of the text outside placeholders. If two phrases match, the longer one wins.
	 */
	int letters() {
		return this.letters;
	}

	/**
	 * Returns the translation, or empty if the text doesn't match or a placeholder's
	 * value has no translation.
	 * @param known translates a placeholder's value
	 */
	Optional<String> translate(String text, Function<String, Optional<String>> known) {
		if (!text.startsWith(this.start)) {
			return Optional.empty();
		}
		Matcher matcher = this.english.matcher(text);
		if (!matcher.matches()) {
			return Optional.empty();
		}
		Map<String, String> filled = new HashMap<>();
		for (int place = 0; place < this.gaps.size(); place++) {
			String gap = this.gaps.get(place);
			String given = matcher.group(place + 1);
			Optional<String> part = isKept(gap) ? Optional.of(given) : known.apply(given);
			if (part.isEmpty()) {
				return Optional.empty();
			}
			filled.put(gap, part.get());
		}
		// Replace in one pass, because a value might look like a placeholder.
		return Optional.of(GAP.matcher(this.translated)
			.replaceAll((gap) -> Matcher.quoteReplacement(filled.getOrDefault(gap.group(1), ""))));
	}

}
