package dev.pghaadvisor.review.edit;

import java.util.regex.Pattern;

import dev.pghaadvisor.review.paste.Line;

/**
 * Decides which lines a diff can repeat. A diff can't hide a part of a line and still
 * apply.
 */
final class SafeLines {

	private static final int LONGEST = 300;

	private static final Pattern CONTEXT = Pattern
		.compile("[}]?|\\[\\w+\\]|[\\w-]+:|(?:ttl|interval|fall|rise|[a-z]+_[a-z_]+)[ :=]+(?:\\d+|true|false)"
				+ "|(?:listen|backend|bind|mode|balance|timeout|option|server|default-server|http-check expect|(?:- )?host(?:ssl)?)\\s[\\w\\s.:*/,-]+"
				+ "|(?i:[\\w -]+(?:urls|dir|name))[ :=]+[\\w.:/,\"' \\\\-]+");

	private SafeLines() {
	}

	/** An unchanged line is only shown if its form is known. */
	static boolean asContext(String text) {
		return text.length() < LONGEST && CONTEXT.matcher(text.strip()).matches() && asChanged(text);
	}

	/** A line with a comment is never shown, because any word can be a password. */
	static boolean asChanged(String text) {
		// The name of this setting is no secret.
		String code = text.strip().replaceFirst("(?i)^(?:VIP_)?trigger.key", "");
		return text.length() < LONGEST && !text.matches("(?i).*[<\\d]hidden.*") && !code.matches(".*([{].*,|-send).*")
				&& Line.NONE.with(code).shown().equals(code);
	}

}
