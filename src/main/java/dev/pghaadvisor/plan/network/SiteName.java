package dev.pghaadvisor.plan.network;

import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * Name of a site, such as a data centre or a zone.
 *
 * @param value 1 to 30 characters
 */
public record SiteName(String value) {

	public static final Message VALID = Message.of("valid.site");

	private static final Pattern PATTERN = Pattern.compile("[A-Za-z][A-Za-z0-9._-]{0,29}");

	/**
	 * @throws IllegalArgumentException if the name is not {@link #VALID}
	 */
	public SiteName {
		if (!PATTERN.matcher(value).matches()) {
			throw new InvalidInputException(Message.of("invalid.site", Shown.of(value)));
		}
	}

	@Override
	public String toString() {
		return this.value;
	}

}
