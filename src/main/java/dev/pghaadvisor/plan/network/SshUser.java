package dev.pghaadvisor.plan.network;

import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;

/**
 * The account that SSH logs in to.
 *
 * @param value a login name, which can include a directory's domain after an at sign
 */
public record SshUser(String value) {

	public static final String VALID = "a login name such as deploy";

	private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._@-]{0,63}");

	public SshUser {
		if (!NAME.matcher(value).matches()) {
			throw new IllegalArgumentException(Shown.of(value) + " is not a valid login name");
		}
	}

	@Override
	public String toString() {
		return this.value;
	}

}
