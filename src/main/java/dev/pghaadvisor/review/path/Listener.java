package dev.pghaadvisor.review.path;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.ProcessEnvironment;
import dev.pghaadvisor.review.paste.Line;

/**
 * The addresses on which a program accepts connections.
 *
 * @param binds empty if no file shows them
 * @param certain false if they come from another host's file
 * @param forwarded the ports that a container publishes
 * @param need the input that would show the addresses
 */
record Listener(List<Address> binds, Line line, boolean certain, Set<String> forwarded, Need need) {

	private static final int MOST = 16;

	Listener(List<Address> binds, Line line, Need need) {
		this(binds.stream().limit(MOST).toList(), line, true, Set.of(), need);
	}

	/** Reads a list such as "a,b:5432", in which the last port counts for all. */
	static Listener of(Entry listen, String usualPort, Need need) {
		List<Address> all = listen.addresses();
		String port = all.isEmpty() ? usualPort : all.getLast().orPort(usualPort).port();
		return new Listener(all.stream().map((one) -> one.orPort(port)).toList(), listen.line(), need);
	}

	/** The same setting on another host, which has its own address instead. */
	Listener movedTo(Address host, Set<String> vips) {
		return new Listener(this.binds.stream()
			.map((bind) -> (bind.isKnown() && !bind.isLoopback() && !vips.contains(bind.host()))
					? new Address(host.isKnown() ? host.host() : "<own>", bind.port()) : bind)
			.toList(), this.line, false, this.forwarded, this.need);
	}

	Listener in(Optional<ProcessEnvironment> container) {
		return new Listener(this.binds, this.line, this.certain,
				container.map((service) -> service.publishedAs(port())).orElse(Set.of()), this.need);
	}

	String port() {
		return this.binds.isEmpty() ? "" : this.binds.get(0).port();
	}

	boolean hasPort(String port) {
		return this.binds.stream().anyMatch((bind) -> bind.port().equals(port));
	}

	/** Compares the address that a link dials with this listener's. */
	Link accept(Link link, Address target) {
		if (this.binds.isEmpty()) {
			return link.unknown(this.need);
		}
		if (!target.hasPort() || this.binds.stream().noneMatch(Address::hasPort)) {
			return link.unknown(Need.ADDRESSES);
		}
		List<Address> onPort = this.binds.stream()
			.filter((bind) -> bind.port().equals(target.port()) || this.forwarded.contains(target.port()))
			.toList();
		if (onPort.isEmpty()) {
			return link.faulty(this.certain, "port", this.line);
		}
		// A cloud can map a public address to a private one.
		boolean mapped = (target.isPublic() || !this.forwarded.isEmpty())
				&& onPort.stream().anyMatch((bind) -> !bind.isLoopback() && !bind.isPublic() && !isUnusable(bind));
		if (onPort.stream().noneMatch((bind) -> takes(bind, target))) {
			return link.faulty(this.certain && !mapped, "address", this.line);
		}
		return target.isLoopback() ? link : link.confirmedBy(this.line);
	}

	/** A name might stand for the other side's address, because it is never resolved. */
	private static boolean takes(Address bind, Address target) {
		if (bind.isWildcard() || isUnusable(bind)) {
			return bind.isWildcard();
		}
		if (bind.isLoopback() || target.isLoopback()) {
			return bind.isLoopback() == target.isLoopback() || !bind.isKnown();
		}
		return !bind.isIp() || !target.isIp() || bind.host().equals(target.host());
	}

	/** No host has an address in 0.0.0.0/8 (RFC 1122), or an octet above 255. */
	private static boolean isUnusable(Address bind) {
		return bind.isIp() && (bind.host().startsWith("0.")
				|| Stream.of(bind.host().split("[.]")).anyMatch((octet) -> Integer.parseInt(octet) > 255));
	}

	/** Returns whether the two couldn't both listen on one host. */
	boolean overlaps(Listener other) {
		return this.binds.stream()
			.anyMatch((own) -> own.hasPort() && other.binds.stream()
				.anyMatch((bind) -> bind.port().equals(own.port())
						&& (bind.isWildcard() || own.isWildcard() || bind.host().equals(own.host()))));
	}

}
