package dev.pghaadvisor.plan.inventory;

import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * The cluster's name, used for Patroni's scope, etcd's cluster token and the bundle's
 * folder. The name must be valid in a path, a YAML scalar and PostgreSQL's {@code
 * cluster_name}.
 *
 * @param value 1 to 40 characters, so that "NAME ca 1234abcd" stays within a
 * certificate's 64-character limit (RFC 5280)
 */
public record ClusterName(String value) {

	static final Message VALID = Message.of("valid.cluster");

	private static final Pattern PATTERN = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,38}[A-Za-z0-9])?");

	/**
	 * @throws IllegalArgumentException if the name is not {@link #VALID}
	 */
	public ClusterName {
		if (!PATTERN.matcher(value).matches()) {
			throw new InvalidInputException(Message.of("invalid.cluster", Shown.of(value)));
		}
		if (value.equals("default")) {
			throw new InvalidInputException(Message.of("field.cluster.default", Shown.of(value)));
		}
	}

	@Override
	public String toString() {
		return this.value;
	}

}
