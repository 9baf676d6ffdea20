package dev.pghaadvisor.web.language;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds wording that a native speaker would not use and suggests replacements. */
final class PlainEnglish {

	private static final Pattern SENTENCE_BOUNDARY = Pattern.compile("(?<=[.?!][”)]?)\\s+(?=[\\p{L}\\d“(])");

	private static final Map<Pattern, String> INSTEAD = new LinkedHashMap<>();

	static {
		// Actors
		write("no one, or name the actor", "nobody|anybody");
		write("someone, or name the actor", "somebody");
		write("you, or name the actor", "who(so)?ever");
		write("can, must or should", "shall");
		// Terms from the manuals
		write("entry point or endpoint", "ways? in");
		write("load balancer", "(?<!load )balancers?");
		write("virtual IP", "virtual address(es)?");
		write("switchover", "hand(s|ed|ing)? over|handovers?");
		write("again, or a verb with re-", "anew");
		write("healthy or available", "(is|are) (fit|well)");
		write("fix", "mend(s|ed|ing)?");
		write("maintain or operate", "look(s|ed|ing)? after");
		write("failed host", "lost hosts?");
		write("fail together", "shares? (its|their) fate");
		write("a CA signs", "vouch(es|ed)?( for)?");
		write("tested", "drilled");
		write("committed transactions", "(acknowledged|confirmed) (writes?|commits?|transactions?|work)");
		// Typography
		INSTEAD.put(Pattern.compile("\\d %"), "99.9%");
		INSTEAD.put(Pattern.compile("\\d-\\d+ ?(ms|s|min|h|[KMGT]i?B)\\b"), "26–34 s");
		write("a word: digits are for measurements", "0 (hosts?|people|sites?|commits?|reads|certificates|watchdogs?)");
		INSTEAD.put(Pattern.compile("^(What|Who|Which)\\b(?=.*[.]$)"), "a subject in front, or a real question");
	}

	private PlainEnglish() {
	}

	private static void write(String instead, String words) {
		// Skip IDs (such as nobody-on-duty) and setting assignments, because they aren't
		// prose.
		INSTEAD.put(Pattern.compile("(?<![\\p{L}\\d.-])(" + words + ")(?![\\p{L}\\d-]| = )", Pattern.CASE_INSENSITIVE),
				instead);
	}

	static List<String> sentences(String text) {
		return List.of(SENTENCE_BOUNDARY.split(text.strip()));
	}

	/** Returns the sentences that contain a semicolon. */
	static List<String> crowded(String text) {
		return sentences(text).stream().filter((sentence) -> sentence.contains(";")).toList();
	}

	/** Returns each flagged word and the sentence that contains it. */
	static List<String> faults(String text) {
		List<String> faults = new ArrayList<>();
		for (String sentence : sentences(text)) {
			INSTEAD.forEach((wrong, instead) -> {
				Matcher found = wrong.matcher(sentence);
				if (found.find()) {
					faults.add("“%s” should be %s: %s".formatted(found.group(), instead, sentence));
				}
			});
		}
		return faults;
	}

}
