package dev.pghaadvisor.plan.network;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * The virtual IP that moves between hosts, with the subnet's prefix length.
 *
 * @param address an address that no host uses
 * @param prefix the prefix length used on the hosts' interface, from 8 to 30 bits
 */
public record Vip(Ipv4Address address, int prefix) {

	public static final Message VALID = Message.of("valid.vip");

	/**
	 * @throws IllegalArgumentException if the prefix is out of range or the address is
	 * the subnet's network or broadcast address
	 */
	public Vip {
		if (prefix < 8 || prefix > 30) {
			throw new InvalidInputException(Message.of("invalid.prefix", prefix));
		}
		if (!address.isUsable()) {
			throw new InvalidInputException(Message.of("input.no-host-address", Shown.of(address.value())));
		}
		if (Cidr.of(address, prefix).isEdge(address)) {
			throw new InvalidInputException(Message.of("field.vip.edge", address, prefix));
		}
	}

	/**
	 * Parses {@code a.b.c.d/prefix}.
	 * @throws IllegalArgumentException if the text is not {@link #VALID}. IPv6 addresses
	 * have a separate error message
	 */
	public static Vip parse(String text) {
		String[] parts = Cidr.split(text, "invalid.vip");
		return new Vip(new Ipv4Address(parts[0]), Integer.parseInt(parts[1]));
	}

	/** The subnet that contains the VIP and every Keepalived host. */
	public Cidr subnet() {
		return Cidr.of(this.address, this.prefix);
	}

	@Override
	public String toString() {
		return this.address + "/" + this.prefix;
	}

}
