package dev.pghaadvisor.review.syntax;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Resources;
import dev.pghaadvisor.yaml.Nearest;

/**
 * The statements that the review understands, from a file in {@code review/grammar}. Each
 * line is a pattern for a whole statement in the {@code [sections]} above it. After "!",
 * it matches statements that the program is sure to refuse, and after "?", other
 * mistakes. {@code %NAME = pattern} adds an alternative to a macro.
 */
final class Grammar {

	/** Longer statements count as unknown, which limits the matcher's work. */
	static final int LONGEST = 1000;

	private static final Pattern MACRO = Pattern.compile("%[A-Z][A-Z\\d]*");

	private static final Pattern WORD = Pattern.compile("(?<![%\\w\\\\])[a-zA-Z][\\w-]*\\w");

	private static final Pattern HARMLESS = Pattern
		.compile("-?\\d{1,5}[a-zA-Z]{0,3}|[\\d.*]*[.:][\\d.:/]*|\\p{Punct}{1,2}");

	private final Map<String, List<String>> rules = new HashMap<>();

	private final Map<String, Pattern> patterns = new ConcurrentHashMap<>();

	private final Set<String> words = new HashSet<>();

	Grammar(String program) {
		Map<String, String> macros = new HashMap<>();
		// Java's matcher recurses for each repetition of a group.
		UnaryOperator<String> expand = (text) -> MACRO.matcher(text.replace(")*", "){0,40}").replace(")+", "){1,40}"))
			.replaceAll((name) -> Matcher
				.quoteReplacement("(?:" + Objects.requireNonNull(macros.get(name.group()), name.group()) + ")"));
		List<String> sections = List.of();
		for (String line : (Resources.text("grammar/common.txt") + Resources.text("grammar/" + program + ".txt"))
			.lines()
			.filter((one) -> !one.matches("(#.*)?"))
			.toList()) {
			WORD.matcher(line).results().forEach((word) -> this.words.add(word.group()));
			String[] macro = line.split(" = ", 2);
			if (line.startsWith("[")) {
				sections = List.of(line.substring(1, line.length() - 1).split(" "));
			}
			else if (macro.length == 2) {
				macros.merge(macro[0], expand.apply(macro[1]), (earlier, later) -> earlier + "|" + later);
			}
			else {
				String mark = line.matches("[!?] .*") ? line.substring(0, 2) : "";
				sections.forEach((section) -> this.rules.computeIfAbsent(mark + section, (first) -> new ArrayList<>())
					.add(expand.apply(line.substring(mark.length()))));
			}
		}
	}

	List<String> rules(String section) {
		return this.rules.getOrDefault(section, List.of());
	}

	private Matcher matcher(String section, String statement) {
		return this.patterns.computeIfAbsent(section, (first) -> Pattern.compile(String.join("|", rules(section))))
			.matcher(statement);
	}

	/** Returns whether a statement of a section can start with this key. */
	boolean hasKey(String section, String key) {
		Matcher start = matcher(section, key + " ");
		return knows(key) && (start.matches() || start.hitEnd());
	}

	Optional<Flaw> judge(String section, String statement, Line line) {
		boolean readable = statement.length() <= LONGEST;
		if (readable && matcher(section, statement).matches()) {
			return Optional.empty();
		}
		if (!readable || statement.matches(".*[<$].*")) {
			return Optional.of(Flaw.unknown(line));
		}
		if (matcher("! " + section, statement).matches()) {
			return Optional.of(Flaw.refused(line));
		}
		if (isTypo(statement.split(" ", 2)[0])) {
			return Optional.of(new Flaw(line, "keyword", false));
		}
		return Optional.of(new Flaw(line, matcher("? " + section, statement).matches() ? "value" : "", false));
	}

	boolean knows(String word) {
		return this.words.contains(word);
	}

	boolean isTypo(String word) {
		return !knows(word) && this.words.stream().anyMatch((known) -> isTypo(word, known));
	}

	/** Allows one edit, two swapped letters or another case. */
	static boolean isTypo(String word, String meant) {
		if (meant.length() < 4 || Math.abs(word.length() - meant.length()) > 1 || word.equals(meant)) {
			return false;
		}
		int distance = Nearest.distance(word.toLowerCase(Locale.ROOT), meant);
		return distance < 2 || (distance == 2 && word.chars().sum() == meant.chars().sum());
	}

	/** Ends a flaw's line before the first word that could be a secret. */
	Flaw quoted(Flaw flaw) {
		String[] all = flaw.line().shown().split("\\s+");
		int end = all[0].equals("server") ? Math.min(3, all.length) : 0;
		while (end < all.length && (knows(all[end]) || isTypo(all[end]) || HARMLESS.matcher(all[end]).matches())) {
			end++;
		}
		String text = String.join(" ", Arrays.copyOf(all, end))
				+ ((end == all.length) ? "" : all[end].contains("<hidden>") ? " <hidden>" : " …");
		return new Flaw(flaw.line().with(text), flaw.why(), flaw.certain());
	}

}
