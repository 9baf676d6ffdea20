package dev.pghaadvisor.report.document;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Prose;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;

/**
 * Renders the templates in {@code src/main/jte/report/document} and escapes the inserted
 * values.
 */
public final class Markdown {

	private static final TemplateEngine ENGINE = TemplateEngine.createPrecompiled(null, ContentType.Plain, null,
			"dev.pghaadvisor.report.document");

	private static final Pattern SPECIAL = Pattern.compile("[\\\\`*_{}\\[\\]<>#|]");

	private static final Pattern SPACE = Pattern.compile("\\s+");

	private static final Pattern LAST_ROW = Pattern.compile("(?m)^( {0,2}[-|].*+)\\n(?=[^-| \\n])");

	/** Starts with a plain character, which is much quicker to look for. */
	private static final Pattern GAP = Pattern.compile("\\n(?:(?<!\\n\\n)(?=#)|\\n{2,})");

	private Markdown() {
	}

	/** Renders a template as one line of plain text. */
	static String line(String template, Map<String, Object> values) {
		StringOutput output = new StringOutput();
		ENGINE.render(template + ".jte", values, output);
		return String.join(" ", output.toString().lines().filter((line) -> !line.isBlank()).toList());
	}

	public static String render(String template, Object value) {
		StringOutput output = new StringOutput();
		ENGINE.render(template + ".jte", value, output);
		// Templates drop or add blank lines around control structures.
		return GAP.matcher(LAST_ROW.matcher(output.toString()).replaceAll("$1\n\n")).replaceAll("\n\n");
	}

	/** The words that the pages have for this key. */
	public static String say(String key, Object... arguments) {
		return Message.of(key, arguments).english();
	}

	public static String text(Message words) {
		return text(words.english());
	}

	/** Escapes text for one line of Markdown. */
	public static String text(String words) {
		return SPECIAL.matcher(SPACE.matcher(words).replaceAll(" ")).replaceAll("\\\\$0");
	}

	/** Escapes a sentence, and marks its commands and file names as code. */
	public static String prose(Message sentence) {
		return Prose.inMarkdown(sentence)
			.stream()
			.map((part) -> part.marked() ? "`" + part.text() + "`" : text(part.text()))
			.collect(Collectors.joining());
	}

	/** Escapes phrases and nests them under the current list item. */
	public static String sublist(List<Message> phrases) {
		return String.join("", phrases.stream().map((phrase) -> "\n  - " + text(phrase)).toList());
	}

	/**
	 * Returns a dash followed by the source titles, or an empty string if there are no
	 * sources.
	 */
	public static String sources(List<RuleSource> sources) {
		return sources.isEmpty() ? ""
				: " — " + text(sources.stream().map(RuleSource::title).collect(Collectors.joining("; ")));
	}

	/** Label for the report's design or size. */
	public static String chosen(ReportView view) {
		return " " + Message.of(view.advised().isEmpty() ? "chosen.recommended-aside" : "chosen.yours-aside");
	}

}
