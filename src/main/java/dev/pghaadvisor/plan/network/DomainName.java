package dev.pghaadvisor.plan.network;

import java.util.Locale;
import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * A DNS name for the cluster.
 *
 * @param value dot-separated labels of lower-case letters, digits and hyphens, up to 253
 * characters in total (RFC 1035). The last label must contain a letter, which rules out
 * IP addresses
 */
public record DomainName(String value) {

	public static final Message VALID = Message.of("valid.dns-name");

	private static final int LONGEST = 253;

	private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

	private static final Pattern PATTERN = Pattern.compile("(" + LABEL + "\\.){0,126}(?=[a-z0-9-]{0,62}[a-z])" + LABEL);

	/**
	 * @throws IllegalArgumentException if the name is not {@link #VALID}
	 */
	public DomainName {
		if (value.length() > LONGEST || !PATTERN.matcher(value).matches()) {
			throw new InvalidInputException(Message.of("invalid.dns-name", Shown.of(value)));
		}
	}

	/**
	 * Reads a name, ignoring case.
	 * @throws IllegalArgumentException if the name is not {@link #VALID}
	 */
	public static DomainName parse(String text) {
		return new DomainName(text.toLowerCase(Locale.ROOT));
	}

	@Override
	public String toString() {
		return this.value;
	}

}
