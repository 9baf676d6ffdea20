package dev.pghaadvisor.plan.network;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.PlainText;

/**
 * A host's name, unique in the cluster. The name appears in certificates, in folder names
 * and in the Patroni, etcd and HAProxy configuration. Underscores and dots are valid in
 * all of these places. The system's host name isn't changed.
 *
 * @param value 1 to 63 lower-case characters, the limit for replication slot names
 */
public record HostName(String value) {

	public static final Message VALID = Message.of("valid.host-name");

	private static final Pattern PATTERN = Pattern.compile("(?=.*[a-z])[a-z0-9]([a-z0-9._-]{0,61}[a-z0-9])?");

	/** Matches names that YAML would parse as numbers. */
	private static final Pattern NUMBER = Pattern.compile("0[xob][0-9a-f_]+|[0-9][0-9_.]*e[0-9-]+");

	/** Reserved names: Ansible groups, localhost, and YAML's booleans and null. */
	private static final Set<String> TAKEN = Set.of("localhost", "all", "ungrouped", "postgresql", "etcd", "haproxy",
			"keepalived", "true", "false", "yes", "no", "on", "off", "y", "n", "null");

	/**
	 * @throws IllegalArgumentException if the name is not {@link #VALID}
	 */
	public HostName {
		if (value.length() > 63 || !PATTERN.matcher(value).matches() || NUMBER.matcher(value).matches()) {
			throw new InvalidInputException(Message.of("invalid.host-name", Shown.of(value)));
		}
		if (TAKEN.contains(value)) {
			throw new InvalidInputException(Message.of("hosts.reserved-name", Shown.of(value)));
		}
	}

	/**
	 * Converts a name to lower case, because the cluster's programs are case-sensitive.
	 * @throws IllegalArgumentException if the name is not {@link #VALID}
	 */
	public static HostName parse(String text) {
		return new HostName(PlainText.of(text).toLowerCase(Locale.ROOT));
	}

	/** Like {@link #parse}, but returns empty if the name is not {@link #VALID}. */
	public static Optional<HostName> find(String text) {
		try {
			return Optional.of(parse(text));
		}
		catch (IllegalArgumentException ex) {
			return Optional.empty();
		}
	}

	/**
	 * The name of the host's replication slot. Patroni replaces hyphens and dots with
	 * underscores ({@code slot_name_from_member_name}). Two members can't share a slot.
	 */
	public String slot() {
		return this.value.replace('.', '_').replace('-', '_');
	}

	@Override
	public String toString() {
		return this.value;
	}

}
