package dev.pghaadvisor.review.path;

import java.util.Set;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.paste.Collected;
import dev.pghaadvisor.review.paste.Line;

/**
 * A database host. What its own file doesn't show is assumed to be like another member's.
 *
 * @param name a unique label that is safe to show
 * @param hosts the names and addresses that stand for the host
 * @param own its own file, which is empty if it wasn't sent
 * @param like the fullest of the files that most members agree with
 */
public record ReviewedMember(String name, Address address, Set<String> hosts, boolean promotable, PatroniFile own,
		PatroniFile like) {

	/** The file that decides a setting. */
	public PatroniFile file(String path) {
		return (this.own.isWhole() || this.own.at(path).isSet()) ? this.own : this.like;
	}

	/** The file that decides everything but names and addresses. */
	public PatroniFile file() {
		return (this.own.isWhole() || this.own.container().isPresent()) ? this.own : this.like;
	}

	boolean isOwn(String path) {
		return file(path) == this.own;
	}

	Entry at(String path) {
		return file(path).at(path);
	}

	Line advertised() {
		return this.own.at("postgresql/connect_address").line();
	}

	boolean isAt(Address other) {
		return other.isKnown() && this.hosts.contains(other.shortHost());
	}

	/**
	 * Returns whether a line was collected on this host, or is in a folder such as
	 * hosts/pg1.
	 */
	boolean has(Line line) {
		String host = Collected.host(line.file());
		return host.isEmpty() ? line.file().contains(this.name + "/etc/")
				: host.equals(Collected.host(this.own.root().line().file()));
	}

	Listener postgresql(Set<String> vips) {
		return listener("postgresql/listen", "5432", vips);
	}

	Listener api(Set<String> vips) {
		return listener("restapi/listen", "8008", vips);
	}

	private Listener listener(String path, String port, Set<String> vips) {
		Listener listener = Listener.of(at(path), port, Need.WHOLE_PATRONI).in(this.own.container());
		return isOwn(path) ? listener : listener.movedTo(this.address, vips);
	}

	/** Compares an HTTP request with the REST API's address, TLS and certificates. */
	Link answer(Link link, Address target, boolean tls, boolean certificate, Set<String> vips) {
		Link reached = api(vips).accept(link, target);
		Entry served = at("restapi/certfile");
		boolean certain = isOwn("restapi/certfile");
		if (!served.isSet() && !file("restapi/certfile").isWhole()) {
			return reached.assuming(Need.WHOLE_PATRONI);
		}
		if (tls != served.isSet()) {
			return reached.faulty(certain, "tls", served.or(at("restapi/listen")).line());
		}
		Entry verify = at("restapi/verify_client");
		return (tls && !certificate && verify.word().equals("required"))
				? reached.faulty(certain, "certificate", verify.line()) : reached;
	}

}
