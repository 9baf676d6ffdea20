package dev.pghaadvisor.review.paste;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Removes what terminals, chats and web pages add to a paste. Line numbers stay. */
public final class Markup {

	/** No setting is longer, and the YAML parser slows down on very long lines. */
	private static final int LONGEST_LINE = 20_000;

	private static final Pattern UNSEEN = Pattern.compile("\u001b\\[[0-9;]{0,20}[mK]|[\\p{Cf}\\p{Cc}&&[^\t]]");

	private static final Pattern QUOTE = Pattern.compile("^(?:> ?){1,3}");

	private static final Pattern BOLD = Pattern.compile("[*]{2}([^*\\s][^*]{0,200})[*]{2}");

	private static final Pattern LINK = Pattern
		.compile("\\[([^\\[\\]]{1,200})\\]\\((?:https?|mailto):[^()\\s]{1,200}\\)|<(https?://[^<>\\s]{1,200})>");

	/** People hide passwords with stars, which YAML would read as an alias. */
	private static final Pattern STARS = Pattern.compile("(?<=:) {1,9}[*]{2}.*");

	private static final Pattern OMISSION = Pattern
		.compile("(?i)(?:[#;] ?|- )?[(\\[<]? ?(?:[.]{2,40}|…|snip|snipped|omitted|truncated) ?[)\\]>]?");

	/** Jinja, ERB and Go. Docker's {@code --format '{{.State}}'} is in rendered files. */
	private static final Pattern TEMPLATE = Pattern.compile("[{]%|<%[=\\- ]|[{][{](?!\\s{0,3}(?:json )?[.]State)");

	private static final Map<String, String> REPLACED = Map.of("&nbsp;", " ", "\u00a0", " ", "&lt;", "<", "&gt;", ">",
			"&quot;", "\"", "“", "\"", "”", "\"", "‘", "'", "’", "'", "│", "|");

	private Markup() {
	}

	static List<Line> lines(Upload upload) {
		List<Line> lines = new ArrayList<>();
		Iterator<String> texts = upload.text().lines().iterator();
		for (int number = 1; texts.hasNext(); number++) {
			String text = texts.next();
			if (text.length() > LONGEST_LINE) {
				throw UnreadableInputException.of("refusal.long-line", upload.name(), number, LONGEST_LINE);
			}
			if (!text.isBlank()) {
				lines.add(new Line(upload.name(), number, clean(text)));
			}
		}
		// Dots below each other mark an omission, but a single one is a mistake.
		for (int place = 1; place < lines.size(); place++) {
			if (lines.get(place).text().strip().equals(".") && isOmission(lines.get(place - 1).text() + ".")) {
				lines.set(place - 1, lines.get(place - 1).with("..."));
				lines.set(place, lines.get(place).with("..."));
			}
		}
		return lines;
	}

	private static String clean(String typed) {
		String text = UNSEEN.matcher(typed).replaceAll("");
		for (Map.Entry<String, String> replaced : REPLACED.entrySet()) {
			text = text.replace(replaced.getKey(), replaced.getValue());
		}
		text = text.startsWith(">") ? QUOTE.matcher(text).replaceFirst("") : text;
		text = text.contains("**") ? STARS.matcher(BOLD.matcher(text).replaceAll("$1")).replaceFirst(" <hidden>")
				: text;
		text = (text.contains("](") || text.contains("<http")) ? LINK.matcher(text).replaceAll("$1$2") : text;
		// Editors replace runs of up to eight spaces with a tab, so eight keeps the
		// nesting.
		int indentation = text.length() - text.stripLeading().length();
		return (text.substring(0, indentation).replace("\t", " ".repeat(8)) + text.substring(indentation))
			.stripTrailing();
	}

	public static boolean isTemplate(Line line) {
		return isCode(line.text()) && TEMPLATE.matcher(line.text()).find() && !line.text().contains("--format");
	}

	static boolean isOmission(String text) {
		return OMISSION.matcher(text.strip()).matches();
	}

	static boolean isCode(String text) {
		String start = text.stripLeading();
		return !start.isEmpty() && "#;!".indexOf(start.charAt(0)) < 0;
	}

	/** Removes the indentation that all lines share, as in a Markdown code block. */
	static List<Line> dedented(List<Line> lines) {
		int shared = lines.stream()
			.map(Line::text)
			.filter((text) -> isCode(text) && !isOmission(text))
			.mapToInt(Markup::indentation)
			.min()
			.orElse(0);
		return (shared == 0) ? lines
				: lines.stream()
					.map((line) -> line.with(line.text().substring(Math.min(shared, indentation(line.text())))))
					.toList();
	}

	static int indentation(String text) {
		return text.length() - text.stripLeading().length();
	}

}
