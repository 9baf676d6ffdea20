package dev.pghaadvisor.web.language;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.rules.RuleBook;

/** The message keys that the source code and the templates name. */
final class KeyUses {

	private static final Pattern LITERAL = Pattern.compile("[\"']([\\w.-]+)[\"']|#[{][|]?([\\w.-]+)");

	private static final Pattern CONSTANT = Pattern.compile("\\b[A-Z][A-Z0-9_]+\\b");

	private static final Pattern ENUM = Pattern.compile("(?s)\\benum \\w+.*?(?:;\n|\\})");

	private static final Pattern ID = Pattern.compile("\\b(?:id|section): \"?([\\w.-]+)");

	private static final Pattern CALL = Pattern
		.compile("(?:Message\\s*\\.of|(?<!\t)say)\\(\\s*\"([\\w.-]+)\"\\s*(?=[,)])");

	private static final Pattern IN_TEMPLATE = Pattern.compile("#[{](?!null)([a-z][\\w.-]+)[(}]");

	private static final Pattern TOKEN = Pattern.compile("\"(?:\\\\.|[^\"\\\\])*\"|'(?:\\\\.|[^'\\\\])'|[(),]");

	/** The prefixes that one file joins with the names from other files. */
	private static final List<String> OPEN = List.of("change.file.", "check.", "fixed.", "home.claim.", "label.",
			"link.", "manual.group.", "parts.step-", "reason.", "row.hosts.", "row.sites.", "row.standby.",
			"rules.file.", "terminal.");

	private final List<String> sources = Stream
		.of("src/main/java", "src/main/jte", "src/main/resources/templates", "src/bundle/templates")
		.flatMap(KeyUses::textsBelow)
		.toList();

	private final List<Set<String>> literals = this.sources.stream().map((source) -> found(LITERAL, source)).toList();

	/**
	 * What code appends to a prefix: suffixes, and the ids of enums, questions, options
	 * and rules.
	 */
	private final Set<String> ids = new HashSet<>(Set.of(".", "-"));

	private final Set<String> everywhere = new HashSet<>(Set.of("1", "2", "3"));

	KeyUses() {
		for (String source : this.sources) {
			for (String constant : found(CONSTANT, String.join(" ", found(ENUM, source)))) {
				this.ids.add(constant.toLowerCase(Locale.ROOT));
				this.ids.add(constant.toLowerCase(Locale.ROOT).replace('_', '-'));
			}
		}
		textsBelow("rules").forEach((rules) -> this.ids.addAll(found(ID, rules)));
		textsBelow("src/main/resources/review")
			.forEach((checks) -> this.everywhere.addAll(List.of(checks.split("[^\\w-]+"))));
		this.literals.forEach(this.everywhere::addAll);
		this.everywhere.stream().filter((word) -> word.startsWith(".")).forEach(this.ids::add);
		RuleBook.bundled().rules().forEach((rule) -> this.everywhere.add(rule.file().replace(".yaml", "")));
	}

	/** A key that is written whole, and how many arguments it gets. */
	record Call(String key, int arguments) {
	}

	List<Call> calls() {
		return this.sources.stream()
			.flatMap((source) -> CALL.matcher(source)
				.results()
				.map((call) -> new Call(call.group(1), arguments(source, call.end()))))
			.toList();
	}

	List<String> inTemplates() {
		return this.sources.stream().flatMap((source) -> found(IN_TEMPLATE, source).stream()).toList();
	}

	/** Whether one file has the key, or the parts that it is put together from. */
	boolean names(String key) {
		return this.everywhere.contains(key)
				|| OPEN.stream().anyMatch(key::startsWith) && isComposed(key, this.everywhere, true)
				|| this.literals.stream().anyMatch((words) -> isComposed(key, words, true));
	}

	private boolean isComposed(String rest, Set<String> words, boolean first) {
		for (int end = 1; end <= rest.length(); end++) {
			String part = rest.substring(0, end);
			boolean known = words.contains(part) || !first && this.ids.contains(part);
			if (known && (end == rest.length() || isComposed(rest.substring(end), words, false))) {
				return true;
			}
		}
		return false;
	}

	private static int arguments(String source, int from) {
		Matcher token = TOKEN.matcher(source).region(from, source.length());
		int arguments = 0;
		int depth = 0;
		while (depth >= 0 && token.find()) {
			switch (token.group()) {
				case "(" -> depth++;
				case ")" -> depth--;
				case "," -> arguments += (depth == 0) ? 1 : 0;
				default -> {
				}
			}
		}
		return arguments;
	}

	private static Set<String> found(Pattern pattern, String text) {
		return pattern.matcher(text)
			.results()
			.map((one) -> (one.groupCount() == 0) ? one.group() : (one.group(1) != null) ? one.group(1) : one.group(2))
			.collect(Collectors.toSet());
	}

	private static Stream<String> textsBelow(String folder) {
		List<String> texts = new ArrayList<>();
		try (Stream<Path> files = Files.walk(Path.of(folder))) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				texts.add(Files.readString(file));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return texts.stream();
	}

}
