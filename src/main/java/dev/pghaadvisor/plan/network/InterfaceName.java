package dev.pghaadvisor.plan.network;

import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * A network interface's name.
 *
 * @param value 1 to 15 characters, the kernel's limit (IFNAMSIZ is 16, including the
 * terminating null byte)
 */
public record InterfaceName(String value) {

	public static final Message VALID = Message.of("valid.interface");

	private static final Pattern PATTERN = Pattern.compile("[A-Za-z][A-Za-z0-9._-]{0,14}");

	/** Stands for the interface that has the host's address, which each host looks up. */
	public static final InterfaceName AUTO = new InterfaceName("auto");

	/**
	 * @throws IllegalArgumentException if the name is not {@link #VALID} or is the
	 * loopback interface
	 */
	public InterfaceName {
		if (!PATTERN.matcher(value).matches()) {
			throw new InvalidInputException(Message.of("invalid.interface", Shown.of(value)));
		}
		if (value.equals("lo") || value.equals("all") || value.equals("default")) {
			throw new InvalidInputException(Message.of("field.interface.unfit", Shown.of(value)));
		}
	}

	/**
	 * Parses an interface name in the format that system tools print, such as {@code
	 * eth0@if3}.
	 * @throws IllegalArgumentException if the name is not {@link #VALID}
	 */
	public static InterfaceName parse(String text) {
		return text.equalsIgnoreCase(AUTO.value) ? AUTO : new InterfaceName(Typed.networkInterface(text));
	}

	public boolean isAuto() {
		return equals(AUTO);
	}

	@Override
	public String toString() {
		return this.value;
	}

}
