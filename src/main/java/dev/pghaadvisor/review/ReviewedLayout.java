package dev.pghaadvisor.review;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.review.config.CheckScript;
import dev.pghaadvisor.review.config.Proxy;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.VrrpInstance;
import dev.pghaadvisor.review.path.Link.Program;
import dev.pghaadvisor.review.path.Wiring;
import dev.pghaadvisor.rules.Design;

/**
 * The hosts and the entry point, as far as the files show them.
 *
 * @param hosts the roles of each host that the review shows, database hosts first
 * @param vip the instance of the virtual IP for writes, if there is one
 * @param managed whether vip-manager holds the virtual IP
 */
record ReviewedLayout(List<Set<Role>> hosts, Optional<Proxy> proxy, Optional<VrrpInstance> vip, boolean proxied,
		boolean managed) {

	static ReviewedLayout of(Setup setup, Wiring wiring) {
		Optional<Proxy> proxy = setup.writes().stream().findFirst().filter((one) -> !setup.isPoolerTier(one));
		Optional<VrrpInstance> vip = setup.writeVips().stream().findFirst();
		return new ReviewedLayout(
				wiring.losses()
					.stream()
					.map((host) -> host.programs().stream().map(ReviewedLayout::role).collect(Collectors.toSet()))
					.toList(),
				proxy, vip, proxy.isPresent() || vip.filter((one) -> one.tests(CheckScript.Tests.PROXY)).isPresent(),
				!setup.companions().vipManagers().isEmpty());
	}

	private static Role role(Program program) {
		return switch (program) {
			case DCS -> Role.ETCD;
			case HAPROXY -> Role.HAPROXY;
			default -> Role.POSTGRESQL;
		};
	}

	/** The design, or empty if no file shows an entry point. */
	Optional<Design> design() {
		return this.proxied ? Optional.of(Design.FULL) : Optional.of(Design.SIMPLE).filter((simple) -> hasVip());
	}

	boolean hasVip() {
		return this.vip.isPresent() || this.managed;
	}

	/** Returns whether no file shows where HAProxy runs. */
	boolean hidesProxies() {
		return this.proxied && this.hosts.stream().noneMatch((roles) -> roles.contains(Role.HAPROXY));
	}

	/** The nodes for a forecast, with at least this many database hosts. */
	Topology nodes(int least) {
		Topology shown = new Topology(this.hosts);
		Topology nodes = shown.plus(Math.max(0, least - shown.databases()), Role.POSTGRESQL);
		if (hidesProxies()) {
			return nodes.withProxies(0);
		}
		return this.proxied ? nodes : nodes.withoutProxies();
	}

}
