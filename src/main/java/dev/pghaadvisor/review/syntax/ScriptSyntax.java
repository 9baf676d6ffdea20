package dev.pghaadvisor.review.syntax;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.CheckScript;
import dev.pghaadvisor.review.config.VrrpInstance;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Upload;

/**
 * Decides whether a check script succeeds exactly when its request does. It is never run.
 */
public final class ScriptSyntax {

	private static final Grammar GRAMMAR = new Grammar("script");

	private static final List<Map.Entry<Pattern, String>> REWRITES = GRAMMAR.rules("rewrite")
		.stream()
		.map((rule) -> rule.split(" => ?", 2))
		.map((rule) -> Map.entry(Pattern.compile(rule[0]), rule[1]))
		.toList();

	/**
	 * Quotes, the folders of programs, and discarded output that no later command reads.
	 */
	private static final Pattern NOISE = Pattern
		.compile("[\"']|(/usr)?(/local)?/s?bin/| ?2>(&1| ?/dev/null)| ?[1&]?> ?/dev/null(?!( 2>&1)? ?([|][^|]|[)]))");

	private static final Pattern PLAIN = Pattern.compile(
			"\\w++=|(echo|logger) [^;]*|[@$]\\w+|\\b(if|then|else|fi|exit|test|eq|ne|case|in|esac|\\d+)\\b|\\w+[)]|\\W");

	private static final int PASSES = 4;

	private ScriptSyntax() {
	}

	public static Optional<Flaw> flaw(VrrpInstance.Tracked tracked) {
		CheckScript script = tracked.script();
		String text = script.text();
		String rest = reduced(text);
		boolean understood = (rest.equals("@OK;")
				|| (script.tests() == CheckScript.Tests.PROXY && rest.matches("@(BODY|HEAD);")))
				&& hasBranch(text, String.join(" ", tracked.command().words()));
		if (understood) {
			return Optional.empty();
		}
		Line line = script.code()
			.stream()
			.limit(Upload.MAX_FILES)
			.filter((one) -> !PLAIN.matcher(reduced(script.text(one))).replaceAll("").isEmpty())
			.findFirst()
			.or(() -> script.code().stream().filter((one) -> one.number() > script.line().number()).findFirst())
			.orElse(script.line());
		return Optional.of(line.shown().matches("[\\w/ ]{0,20}[=\\[ \"$(/]*[a-z/]*(curl|wget|psql) …|script .*")
				? Flaw.unknown(line) : GRAMMAR.quoted(Flaw.unknown(line)));
	}

	/** A case without a matching branch runs no check. */
	private static boolean hasBranch(String script, String command) {
		if (script.contains("\ncase $* in")) {
			String arguments = command.replaceFirst(".*[.]sh ?", "");
			return script.lines()
				.filter((line) -> line.contains(") "))
				.flatMap((line) -> Stream.of(line.substring(0, line.indexOf(") ")).split(" [|] ")))
				.anyMatch((pattern) -> pattern.replace("\"", "").equals(arguments));
		}
		String argument = command.replaceFirst(".*[.]sh (\\S+).*|.* (\\S+)", "$1$2");
		return !script.matches("(?s)(.*\n)?case [^\n]*[$][{]?1.*") || script.contains("\n" + argument + ")");
	}

	private static String reduced(String script) {
		if (script.length() > 2 * Grammar.LONGEST) {
			return "too long";
		}
		String text = NOISE.matcher(script.replace("\\\n", " ").replaceAll("[ \\t]+", " "))
			.replaceAll("")
			.replaceAll("`([^`]*)`", "\\$($1)")
			.replaceAll("[$][{](\\w+)[}]", "\\$$1");
		text = (text + "\n").replaceAll("(?m)(\\b(?:then|else|do)|[{|&]|^\\w+[)])\n", "$1 ")
			.replaceAll(";?\n", ";")
			.replaceAll(" ?; ?", ";");
		for (int pass = 0; pass < PASSES; pass++) {
			for (Map.Entry<Pattern, String> rule : REWRITES) {
				text = rule.getKey().matcher(text).replaceAll(rule.getValue());
			}
		}
		return text;
	}

}
