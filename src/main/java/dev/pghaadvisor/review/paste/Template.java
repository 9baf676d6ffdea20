package dev.pghaadvisor.review.paste;

import java.util.regex.Pattern;

/** Recognises Jinja, ERB and Go templates, whose values aren't known yet. */
public final class Template {

	/** Docker's {@code --format '{{.State}}'} belongs to a rendered file. */
	private static final Pattern MARK = Pattern.compile("[{]%|<%[=\\- ]|[{][{](?!\\s{0,3}(?:json )?[.]State)");

	private Template() {
	}

	public static boolean isIn(Line line) {
		return Markup.isCode(line.text()) && MARK.matcher(line.text()).find() && !line.text().contains("--format");
	}

}
