package dev.pghaadvisor.review.paste;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of input. Only {@link #shown} may reach the user, because the text can contain a
 * password.
 */
public record Line(String file, int number, String text) {

	public static final Line NONE = new Line("", 0, "");

	private static final int LONGEST_SHOWN = 200;

	/** Everything after one of these might be a secret. Comments often hold old ones. */
	private static final Pattern SECRET = Pattern.compile(
			"(?i)pass(?!word\\s*$)\\w{0,20}|pwd|secret|token|credential|\\bauth\\w{0,20}|key\\b|bearer|basic\\s|\\s-[a-z]{0,6}u\\s*(?=\\S)|--user"
					+ "|\\bsend\\b.{0,200}\\bhdr\\b|HTTP/1[.][01](?=\\S)|(?<=://)(?=[^/\\s]{0,200}@)");

	/** Any argument can be a secret, so a command ends after its program. */
	private static final Pattern COMMAND = Pattern.compile(
			"(?:command[\"']?\\s{0,9}[:=]|^script\\s)[\\s\"']{0,9}[\\w/.-]{0,80}[\"']?|\\b(?:curl|wget|psql)\\b|(?<=\\w)[?](?!lag=\\w{1,12}(?:\\s|$))");

	private static final Pattern FILE = Pattern.compile("[.](?:cfg|conf|ya?ml)(?: \\(\\d+\\))?$");

	private static final Pattern COMMENT = Pattern.compile("(^|\\s)[#;!]");

	/** The line without its comment and without anything that might be a secret. */
	public String shown() {
		String start = this.text.substring(0, Math.min(this.text.length(), 2 * LONGEST_SHOWN)).strip();
		Matcher comment = COMMENT.matcher(start.replace("test ! ", "test _ "));
		String code = comment.find() ? start.substring(0, comment.start()).strip() : start;
		Matcher secret = SECRET.matcher(code);
		int end = Math.min(LONGEST_SHOWN, secret.find() ? secret.end() : code.length());
		Matcher command = COMMAND.matcher(code);
		end = command.find() ? Math.min(end, command.end()) : end;
		// PostgreSQL and HAProxy need no space before a comment.
		end = code.contains("#") ? Math.min(end, code.indexOf('#')) : end;
		return code.substring(0, end).stripTrailing() + ((end < code.length()) ? " …" : "");
	}

	/**
	 * Returns whether {@code collect.sh} hid the end of the line, which can hold more
	 * than the secret.
	 */
	public boolean isCut() {
		return this.text.split("#", 2)[0].contains("<hidden>");
	}

	/**
	 * Returns whether the line is from a config file, which has no sentences around it.
	 */
	public boolean isFromFile() {
		return FILE.matcher(this.file).find();
	}

	public Line or(Line other) {
		return (this.number > 0) ? this : other;
	}

	/** The same place, showing only the given text. */
	public Line with(String other) {
		return new Line(this.file, this.number, other);
	}

	/** The same place, showing only a leading key. For lines that aren't understood. */
	public Line keyOnly() {
		Matcher key = Pattern.compile("\\s{0,80}([a-z_.]{1,40}3?) ?[:=]").matcher(this.text);
		return with(key.lookingAt() ? key.group().strip() + " …" : this.text.matches("\\s*+[.,]") ? this.text : "…");
	}

	/**
	 * Rates how likely this line is from the same host as another: best if it follows it
	 * in one paste, and otherwise by their paths.
	 */
	public int closeness(Line other) {
		if (this.file.equals(other.file)) {
			return Integer.MAX_VALUE - Math.abs(this.number - other.number)
					- ((other.number > this.number) ? Upload.MAX_BYTES : 0);
		}
		int shared = Arrays.mismatch(this.file.toCharArray(), other.file.toCharArray());
		int folder = Math.max(this.file.lastIndexOf('/', shared - 1), this.file.lastIndexOf(':', shared - 1)) + 1;
		return 2 * folder + (Arrays.equals(digits(this.file), digits(other.file)) ? 1 : 0);
	}

	private static int[] digits(String name) {
		return name.chars().filter(Character::isDigit).toArray();
	}

	@Override
	public String toString() {
		return this.file + ":" + this.number;
	}

}
