package dev.pghaadvisor.review.edit;

import java.util.regex.Pattern;
import java.util.stream.Stream;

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

	/** Words and small numbers. A password rarely looks like either. */
	private static final Pattern WORD = Pattern
		.compile("\\p{L}?[\\p{Ll}\\p{Lo}]{0,14}|\\p{Lu}{2,4}|\\d{1,3}[a-zA-Z]{0,3}|HAProxy|PostgreSQL|PgBouncer");

	private static final Pattern HINTS_AT_SECRET = Pattern
		.compile("(?i)pass|pw|secret|token|key|login|auth|cred|user|admin|root|kennwort|\\b(?:was|old)\\W++\\D");

	private static final Pattern COMMENT = Pattern.compile("\\s[#;!]");

	private SafeLines() {
	}

	/** An unchanged line is only shown if its form is known. */
	static boolean asContext(String text) {
		return text.length() < LONGEST && CONTEXT.matcher(text.strip()).matches() && asChanged(text);
	}

	/** A changed line keeps its comment, if that consists of plain words. */
	static boolean asChanged(String text) {
		String[] parts = COMMENT.split(text.strip(), 2);
		// The name of this setting is no secret.
		String code = parts[0].strip().replaceFirst("(?i)^(?:VIP_)?trigger.key", "");
		return text.length() < LONGEST && !text.contains("<hidden") && !code.matches(".*([{].*,|-send).*")
				&& Line.NONE.with(code).shown().equals(code)
				&& (parts.length == 1 || (!HINTS_AT_SECRET.matcher(parts[1]).find()
						&& Stream.of(parts[1].split("[\\s,.;:()'_#-]+")).allMatch(WORD.asMatchPredicate())));
	}

}
