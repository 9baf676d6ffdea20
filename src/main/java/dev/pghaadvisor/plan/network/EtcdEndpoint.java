package dev.pghaadvisor.plan.network;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * The client address of a member of an existing etcd.
 *
 * @param scheme {@code http}, {@code https}, or empty to follow the cluster's own
 * encryption
 * @param host an IPv4 address or a DNS name
 */
public record EtcdEndpoint(String scheme, String host, int port) {

	public static final Message VALID = Message.of("valid.endpoint");

	private static final Pattern ENDPOINT = Pattern
		.compile("(?:(https?)://)?([a-z0-9](?:[a-z0-9._-]{0,251}[a-z0-9])?)(?::([0-9]{1,5}))?/?");

	public static final List<EtcdEndpoint> EXAMPLES = Stream.of("51", "52", "53")
		.map((octet) -> parse("192.0.2." + octet))
		.toList();

	/**
	 * @throws IllegalArgumentException if no cluster host could connect to the endpoint
	 */
	public EtcdEndpoint {
		if (port < 1 || port > 65_535 || host.matches("[0-9.]+") && !Ipv4Address.isOne(host)) {
			throw new InvalidInputException(Message.of("invalid.endpoint", Shown.of(host + ":" + port)));
		}
		if (port == Ports.ETCD_PEER) {
			throw new InvalidInputException(Message.of("field.etcd.peer-port"));
		}
		if (host.equals("localhost") || host.startsWith("127.") || host.equals("0.0.0.0")) {
			throw new InvalidInputException(Message.of("field.etcd.unreachable", Shown.of(host)));
		}
	}

	/**
	 * @throws IllegalArgumentException if the text is not {@link #VALID}
	 */
	public static EtcdEndpoint parse(String text) {
		if (text.contains("@")) {
			throw new InvalidInputException(Message.of("field.etcd.login"));
		}
		Matcher parts = ENDPOINT.matcher(text.toLowerCase(Locale.ROOT));
		if (!parts.matches()) {
			throw new InvalidInputException(Message.of("invalid.endpoint", Shown.of(text)));
		}
		return new EtcdEndpoint(Objects.toString(parts.group(1), ""), parts.group(2),
				(parts.group(3) != null) ? Integer.parseInt(parts.group(3)) : Ports.ETCD_CLIENT);
	}

	public String hostAndPort() {
		return this.host + ":" + this.port;
	}

	@Override
	public String toString() {
		return (this.scheme.isEmpty() ? "" : this.scheme + "://") + hostAndPort();
	}

}
