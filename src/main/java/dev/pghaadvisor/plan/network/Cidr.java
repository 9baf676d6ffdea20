package dev.pghaadvisor.plan.network;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import org.apache.commons.net.util.SubnetUtils;
import org.apache.commons.net.util.SubnetUtils.SubnetInfo;

/**
 * An IPv4 network.
 *
 * @param network the network address, with all host bits set to zero
 * @param prefix the prefix length, from 8 to 32 bits. A shorter prefix would allow access
 * from too much of the internet
 */
public record Cidr(Ipv4Address network, int prefix) {

	public static final Message VALID = Message.of("valid.subnet");

	private static final int SHORTEST = 8;

	private static final Pattern PREFIX = Pattern.compile("[1-9]?[0-9]");

	private static final Pattern COMMAS = Pattern.compile("[0-9]{1,3}(,[0-9]{1,3}){3}(/[0-9]{1,2})?");

	/**
	 * @throws IllegalArgumentException if the prefix is out of range or host bits are set
	 */
	public Cidr {
		if (prefix == 0) {
			throw new InvalidInputException(Message.of("input.whole-internet", network));
		}
		if (prefix < SHORTEST || prefix > 32) {
			throw new InvalidInputException(Message.of("invalid.prefix", prefix));
		}
		if ((network.bits() & mask(prefix)) != network.bits()) {
			throw new InvalidInputException(Message.of("input.host-bits", network, prefix, around(network, prefix)));
		}
		if (!network.isUsable()) {
			throw new InvalidInputException(Message.of("input.unusable-subnet", network, prefix));
		}
	}

	/**
	 * Reads {@code a.b.c.d/prefix}.
	 * @throws IllegalArgumentException if the text is not {@link #VALID}, with a separate
	 * message for IPv6
	 */
	public static Cidr parse(String text) {
		String[] parts = split(text, "invalid.subnet");
		return new Cidr(new Ipv4Address(parts[0]), Integer.parseInt(parts[1]));
	}

	static String[] split(String text, String noPrefix) {
		if (Ipv4Address.looksLikeIpv6(text)) {
			throw new InvalidInputException(Message.of("input.ipv6", Shown.of(text)));
		}
		String[] parts = typed(text).split("/", -1);
		if (parts.length != 2 || !PREFIX.matcher(parts[1]).matches()) {
			throw new InvalidInputException(Message.of(noPrefix, Shown.of(text)));
		}
		return parts;
	}

	/** Accepts commas for dots, spaces around the slash, and a netmask for the prefix. */
	public static String typed(String text) {
		String network = (COMMAS.matcher(text).matches() ? text.replace(',', '.') : text).replace(" /", "/")
			.replace("/ ", "/");
		String[] parts = network.split("/", 2);
		return (parts.length < 2) ? network
				: Ipv4Address.parse(parts[0], parts[1])
					.map((info) -> parts[0] + "/" + Long.bitCount(Ipv4Address.bitsOf(info.getNetmask())))
					.orElse(network);
	}

	public boolean contains(Ipv4Address address) {
		return (address.bits() & mask(this.prefix)) == this.network.bits();
	}

	/** Returns whether this network contains every address in the given network. */
	public boolean contains(Cidr other) {
		return this.prefix <= other.prefix && contains(other.network);
	}

	/**
	 * Removes every network that is contained in another network, preserving the order.
	 */
	public static List<Cidr> widest(List<Cidr> networks) {
		if (networks.size() < 2) {
			return List.copyOf(networks);
		}
		Set<Long> known = networks.stream()
			.map((network) -> key(network.network.bits(), network.prefix))
			.collect(Collectors.toSet());
		return networks.stream().distinct().filter((network) -> {
			long bits = network.network.bits();
			return IntStream.range(SHORTEST, network.prefix).noneMatch((prefix) -> known.contains(key(bits, prefix)));
		}).toList();
	}

	/** Packs the network address and prefix into one lookup key. */
	private static long key(long bits, int prefix) {
		return (bits & mask(prefix)) << 8 | prefix;
	}

	/**
	 * Returns whether the given address is the network or broadcast address, which no
	 * host can use.
	 */
	public boolean isEdge(Ipv4Address address) {
		return this.prefix <= 30 && contains(address) && (address.equals(this.network)
				|| address.value().equals(subnet(address, this.prefix).getBroadcastAddress()));
	}

	/** The subnet that contains the address, in CIDR notation. */
	private static String around(Ipv4Address address, int prefix) {
		return subnet(address, prefix).getNetworkAddress() + "/" + prefix;
	}

	private static SubnetInfo subnet(Ipv4Address address, int prefix) {
		return new SubnetUtils(address + "/" + prefix).getInfo();
	}

	public static Cidr of(Ipv4Address address, int prefix) {
		return parse(around(address, prefix));
	}

	private static long mask(int prefix) {
		return 0xffffffffL << (32 - prefix) & 0xffffffffL;
	}

	@Override
	public String toString() {
		return this.network + "/" + this.prefix;
	}

	/**
	 * Parses a subnet or a single address. A single address is treated as a /32 subnet.
	 */
	public static Cidr parseOrHost(String text) {
		return parse(Ipv4Address.isOne(text) ? text + "/32" : text);
	}

}
