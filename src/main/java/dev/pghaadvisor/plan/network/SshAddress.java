package dev.pghaadvisor.plan.network;

import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * A separate SSH address, used when the administrator can't reach the host at its cluster
 * address.
 *
 * @param value an IPv4 or IPv6 address, a DNS name, or a host alias from the SSH
 * configuration
 */
public record SshAddress(String value) {

	public static final Message VALID = Message.of("valid.ssh-address");

	private static final Pattern NAME = Pattern.compile("(?=.*[A-Za-z])[A-Za-z0-9]([A-Za-z0-9._-]{0,251}[A-Za-z0-9])?");

	private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f]{0,4}(:[0-9A-Fa-f]{0,4}){2,7}");

	/**
	 * @throws IllegalArgumentException if the address is not {@link #VALID}
	 */
	public SshAddress {
		if (!NAME.matcher(value).matches() && !IPV6.matcher(value).matches() && !Ipv4Address.isOne(value)) {
			throw new InvalidInputException(Message.of("invalid.ssh-address", Shown.of(value)));
		}
	}

	/**
	 * Parses an address in the format that system tools print, with or without a prefix
	 * length.
	 * @throws IllegalArgumentException if the address is not {@link #VALID}
	 */
	public static SshAddress parse(String text) {
		return new SshAddress(Cidr.typed(text).replaceFirst("/[0-9]{1,3}$", ""));
	}

	@Override
	public String toString() {
		return this.value;
	}

}
