package dev.pghaadvisor.review.path;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.Program;

/** The links between the members. */
record Replication(Setup setup, Members members, Logins logins) {

	private static final String CHECK = "connect-address-unreachable";

	List<Link> links() {
		List<Link> links = new ArrayList<>();
		Set<String> vips = this.setup.vips();
		List<ReviewedMember> all = this.members.all();
		for (ReviewedMember leader : all) {
			links.add(advertised(leader, "postgresql", Program.POSTGRESQL, leader.postgresql(vips)));
			links.add(advertised(leader, "restapi", Program.API, leader.api(vips)));
			Link port = Link.of(Lane.REPLICATION, Program.API, "address-conflict", leader.name(),
					leader.api(vips).line());
			links.add(leader.api(vips).overlaps(leader.postgresql(vips))
					? port.broken("twice", leader.postgresql(vips).line())
					: leader.api(vips).binds().isEmpty() ? port.unknown(Need.WHOLE_PATRONI) : port);
			// A lone member's address stands in for those of its neighbours.
			all.stream()
				.filter((replica) -> (replica != leader || all.size() == 1) && !this.setup.isDemo())
				.forEach((replica) -> links.add(this.logins.replication(replica, leader)));
		}
		return links;
	}

	/** Without connect_address, Patroni advertises the first address of listen. */
	private Link advertised(ReviewedMember member, String section, Program program, Listener listener) {
		String path = section + "/connect_address";
		Entry advertised = member.own().at(path).or(member.own().at(section + "/listen"));
		Link link = Link.of(Lane.REPLICATION, program, CHECK, member.name(), advertised.line());
		if (!advertised.isSet()) {
			return member.like().at(section + "/listen").isSet() ? link : link.unknown(Need.WHOLE_PATRONI);
		}
		boolean stated = member.own().at(path).isSet();
		Address address = stated ? Address.of(advertised.text()).orPort(section.equals("restapi") ? "8008" : "5432")
				: listener.binds().stream().findFirst().orElse(Logins.ANYWHERE);
		if (!stated && address.isWildcard()) {
			return link.unknown(Need.ENVIRONMENT);
		}
		if (!this.setup.isDemo() && (address.isLoopback() || address.isWildcard())) {
			return link.faulty(program == Program.POSTGRESQL, "loopback", Line.NONE);
		}
		if (this.setup.vips().contains(address.host())) {
			return link.broken("vip", this.setup.vipLine(address.host()));
		}
		Link reached = listener.accept(link, address);
		// A host can have a second network, but rarely two addresses in one.
		Entry second = member.own()
			.at((program == Program.API) ? "postgresql/connect_address" : "restapi/connect_address");
		if (address.isNeighbourOf(Address.of(second.text())) && !member.isAt(address)) {
			reached = reached.faulty(this.members.at(address).isPresent(), "other-host", second.line());
		}
		for (ReviewedMember other : this.members.all()) {
			Entry same = other.own().at(path);
			if (other != member && address.isKnown() && Address.of(same.text()).equals(address)
					&& other.isAt(address)) {
				reached = reached.broken("twice", same.line());
			}
		}
		return reached;
	}

}
