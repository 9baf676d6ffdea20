package dev.pghaadvisor.plan.network;

import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;

/**
 * An IPv4 address in canonical form. Leading zeros are rejected because some programs
 * parse such numbers as octal.
 *
 * @param value four decimal octets, like 192.0.2.11
 */
public record Ipv4Address(String value) implements Comparable<Ipv4Address> {

	public static final String VALID = "an IPv4 address, such as 192.0.2.11";

	private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";

	private static final Pattern IPV6 = Pattern
		.compile("\\[?[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*]?(%[0-9A-Za-z]*)?(/[0-9]*)?");

	private static final Pattern PATTERN = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

	/**
	 * @throws IllegalArgumentException if the address is not {@link #VALID}, with a
	 * separate message for IPv6
	 */
	public Ipv4Address {
		if (!isOne(value)) {
			throw new IllegalArgumentException(
					looksLikeIpv6(value) ? Shown.of(value) + " is IPv6, which isn't supported"
							: Shown.of(value) + " is not an IPv4 address");
		}
	}

	public static boolean isOne(String text) {
		return text.length() <= 15 && PATTERN.matcher(text).matches();
	}

	static boolean looksLikeIpv6(String text) {
		return text.length() <= 64 && IPV6.matcher(text).matches();
	}

	/** The address as an unsigned 32-bit number. */
	public long bits() {
		long bits = 0;
		int octet = 0;
		for (int place = 0; place < this.value.length(); place++) {
			char character = this.value.charAt(place);
			if (character == '.') {
				bits = bits << 8 | octet;
				octet = 0;
			}
			else {
				octet = 10 * octet + character - '0';
			}
		}
		return bits << 8 | octet;
	}

	public int lastOctet() {
		return (int) (bits() & 0xff);
	}

	/**
	 * Returns whether a host can use this address. The ranges 0/8 and 127/8 are excluded,
	 * as is everything from 224.0.0.0 upwards.
	 */
	public boolean isUsable() {
		int first = (int) (bits() >> 24);
		return first != 0 && first != 127 && first < 224;
	}

	@Override
	public int compareTo(Ipv4Address other) {
		return Long.compare(bits(), other.bits());
	}

	@Override
	public String toString() {
		return this.value;
	}

}
