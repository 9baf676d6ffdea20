package dev.pghaadvisor.review.config;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.network.Ipv4Address;

/** The host and port in an address or URL. Names are never resolved. */
public record Address(String host, String port) {

	/** Also matches an octet above 255, so that the review can report it. */
	private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(?:[.]\\d{1,3}){3}");

	private static final Pattern PLACEHOLDER = Pattern
		.compile("(?i)[<$%{]|[*].|.[*]|(?:^|[.-])x+(?:[.]|$)|[_-]ip\\d*$|^ip[_-]?\\d?$|^ip_|redacted|hidden");

	/** The private, shared, link-local, test and documentation ranges (RFC 6890). */
	private static final Pattern RESERVED = Pattern
		.compile("(?:0|10|127|169[.]254|172[.](?:1[6-9]|2\\d|3[01])|192[.](?:168|0[.][02])"
				+ "|100[.](?:6[4-9]|[7-9]\\d|1[01]\\d|12[0-7])|198[.](?:1[89]|51[.]100)|203[.]0[.]113)[.]");

	private static final Set<String> WILDCARDS = Set.of("", "*", "0.0.0.0", "::");

	public static Address of(String typed) {
		String text = typed.strip();
		text = text.substring(text.contains("://") ? text.indexOf("://") + 3 : 0);
		text = text.substring(text.lastIndexOf('@') + 1);
		text = (text.indexOf('/') > 0) ? text.substring(0, text.indexOf('/')) : text;
		int colon = text.lastIndexOf(':');
		boolean hasPort = colon >= 0 && (colon == text.indexOf(':') || text.contains("]:") || text.startsWith(":::"));
		String host = (hasPort ? text.substring(0, colon) : text).replace("[", "").replace("]", "");
		return new Address(host.toLowerCase(Locale.ROOT), hasPort ? text.substring(colon + 1) : "");
	}

	/** Reads a comma-separated list. */
	public static List<Address> all(String typed) {
		return Stream.of(typed.split(",")).filter((one) -> !one.isBlank()).map(Address::of).toList();
	}

	/** Two placeholders are neither equal nor different. */
	public static boolean isPlaceholder(String text) {
		return PLACEHOLDER.matcher(text).find();
	}

	public boolean isKnown() {
		return !isWildcard() && !isPlaceholder(this.host);
	}

	public boolean isLoopback() {
		return this.host.equals("localhost") || this.host.startsWith("127.") || this.host.equals("::1");
	}

	/** Returns whether another host could use it. */
	public boolean isRemote() {
		return isKnown() && !isLoopback();
	}

	public boolean isWildcard() {
		return WILDCARDS.contains(this.host);
	}

	public boolean isIp() {
		return IPV4.matcher(this.host).matches() && !isWildcard();
	}

	public boolean isPublic() {
		return isIp() && !RESERVED.matcher(this.host).lookingAt();
	}

	/** The IPv4 address as a number, or -1 for anything else. */
	public long bits() {
		return IPV4.matcher(this.host).matches() ? Ipv4Address.bitsOf(this.host) : -1;
	}

	/** Returns whether the port is a number. */
	public boolean hasPort() {
		return this.port.matches("\\d{1,5}");
	}

	public Address orPort(String usual) {
		return this.port.isEmpty() ? new Address(this.host, usual) : this;
	}

	/** The address, or the name without its domain. */
	public String shortHost() {
		return isLoopback() ? "localhost" : isIp() ? this.host : this.host.split("[.]", 2)[0];
	}

	/** Returns whether both are addresses or both are names. */
	public boolean isComparableTo(Address other) {
		return isKnown() && other.isKnown() && (isIp() || isLoopback()) == (other.isIp() || other.isLoopback());
	}

	/** Returns whether the other is a different address in the same /24. */
	public boolean isNeighbourOf(Address other) {
		return isIp() && other.isIp() && bits() != other.bits() && bits() >> 8 == other.bits() >> 8;
	}

}
