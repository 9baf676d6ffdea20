package dev.pghaadvisor.plan.network;

import java.util.Optional;
import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import org.apache.commons.net.util.SubnetUtils;
import org.apache.commons.net.util.SubnetUtils.SubnetInfo;
import org.jspecify.annotations.Nullable;

/**
 * An IPv4 address in canonical form, like 192.0.2.11. Leading zeros are rejected because
 * some programs parse such numbers as octal.
 */
public final class Ipv4Address implements Comparable<Ipv4Address> {

	public static final Message VALID = Message.of("valid.address");

	private static final Pattern IPV6 = Pattern
		.compile("\\[?[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*]?(%[0-9A-Za-z]*)?(/[0-9]*)?");

	private final String value;

	private final long bits;

	/**
	 * @throws IllegalArgumentException if the address is not {@link #VALID}, with a
	 * separate message for IPv6
	 */
	public Ipv4Address(String value) {
		this.value = value;
		this.bits = canonical(value).map(Ipv4Address::unsigned)
			.orElseThrow(() -> new InvalidInputException(
					Message.of(looksLikeIpv6(value) ? "input.ipv6" : "invalid.address", Shown.of(value))));
	}

	public static boolean isOne(String text) {
		return canonical(text).isPresent();
	}

	/** Also reads leading zeros, and returns -1 for anything that is no address. */
	public static long bitsOf(String text) {
		return parse(text, "255.255.255.255").map(Ipv4Address::unsigned).orElse(-1L);
	}

	private static Optional<SubnetInfo> canonical(String text) {
		return parse(text, "255.255.255.255").filter((info) -> info.getAddress().equals(text));
	}

	/** The library only reads four decimal octets, and never resolves a name. */
	static Optional<SubnetInfo> parse(String address, String netmask) {
		try {
			return Optional.of(new SubnetUtils(address, netmask).getInfo());
		}
		catch (IllegalArgumentException ex) {
			return Optional.empty();
		}
	}

	private static long unsigned(SubnetInfo info) {
		return Integer.toUnsignedLong(info.asInteger(info.getAddress()));
	}

	static boolean looksLikeIpv6(String text) {
		return text.length() <= 64 && IPV6.matcher(text).matches();
	}

	public String value() {
		return this.value;
	}

	public long bits() {
		return this.bits;
	}

	public int lastOctet() {
		return (int) (this.bits & 0xff);
	}

	/**
	 * Returns whether a host can use this address. The ranges 0/8 and 127/8 are excluded,
	 * as is everything from 224.0.0.0 upwards.
	 */
	public boolean isUsable() {
		int first = (int) (this.bits >> 24);
		return first != 0 && first != 127 && first < 224;
	}

	@Override
	public int compareTo(Ipv4Address other) {
		return Long.compare(this.bits, other.bits);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof Ipv4Address address && this.bits == address.bits;
	}

	@Override
	public int hashCode() {
		return this.value.hashCode();
	}

	@Override
	public String toString() {
		return this.value;
	}

}
