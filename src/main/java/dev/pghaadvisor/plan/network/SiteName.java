package dev.pghaadvisor.plan.network;

import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;

/**
 * Name of a site, such as a data centre or a zone.
 *
 * @param value 1 to 30 characters
 */
public record SiteName(String value) {

	public static final String VALID = "up to 30 letters, digits, dots, hyphens or underscores, starting with a letter, such as site1";

	private static final Pattern PATTERN = Pattern.compile("[A-Za-z][A-Za-z0-9._-]{0,29}");

	/**
	 * @throws IllegalArgumentException if the name is not {@link #VALID}
	 */
	public SiteName {
		if (!PATTERN.matcher(value).matches()) {
			throw new IllegalArgumentException(Shown.of(value) + " is not a valid site name");
		}
	}

	@Override
	public String toString() {
		return this.value;
	}

}
