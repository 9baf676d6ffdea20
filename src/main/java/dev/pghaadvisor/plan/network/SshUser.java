package dev.pghaadvisor.plan.network;

import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * The account that SSH logs in to.
 *
 * @param value a login name, which can include a directory's domain after an at sign
 */
public record SshUser(String value) {

	public static final Message VALID = Message.of("valid.ssh-user");

	private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._@-]{0,63}");

	public SshUser {
		if (!NAME.matcher(value).matches()) {
			throw new InvalidInputException(Message.of("invalid.ssh-user", Shown.of(value)));
		}
	}

	@Override
	public String toString() {
		return this.value;
	}

}
