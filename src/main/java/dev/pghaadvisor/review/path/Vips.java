package dev.pghaadvisor.review.path;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.CheckScript;
import dev.pghaadvisor.review.config.CheckScript.Tests;
import dev.pghaadvisor.review.config.Directive;
import dev.pghaadvisor.review.config.HaproxyFile;
import dev.pghaadvisor.review.config.Majority;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.RestPath;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.VipManager;
import dev.pghaadvisor.review.config.VrrpInstance;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.Program;

/** Where the virtual IP goes, and what listens on it there. */
record Vips(Setup setup, Members members, Databases databases) {

	static final String ELECTION = "vip-not-tied-to-leader";

	static final String SERVICE = "vip-unreachable";

	private static final Pattern PEER_CHECK = Pattern.compile(":(\\d{2,5})/(?:liveness|readiness)");

	List<Link> links() {
		List<VrrpInstance> instances = this.setup.writeVips().stream().limit(2L * Members.MOST).toList();
		boolean direct = this.setup.isDirect();
		List<Link> links = new ArrayList<>();
		for (VrrpInstance instance : instances) {
			links.add(direct ? election(instance, instances) : link(instance, ELECTION, Line.NONE));
		}
		List<Link> checks = instances.stream()
			.flatMap((instance) -> instance.tracked()
				.stream()
				.limit(Members.MOST)
				.flatMap((one) -> Stream.concat(check(instance, one, instances), peerChecks(one))))
			.toList();
		links.addAll(Link.withSpares(checks, !direct));
		List<String> vips = Stream
			.concat(instances.stream().flatMap((instance) -> instance.vips().stream()),
					this.setup.companions().vipManagers().stream().map((manager) -> manager.ip().word()))
			.filter((vip) -> Address.of(vip).isIp())
			.distinct()
			.limit(Members.MOST)
			.toList();
		vips.forEach((vip) -> links.add(unused(vip, instances)));
		links.addAll(managers());
		if (!vips.isEmpty()) {
			links.addAll(direct ? toMembers(vips, instances)
					: this.setup.wholeHaproxy().stream().map((file) -> toProxy(file, vips)).toList());
		}
		return links;
	}

	static Link link(VrrpInstance instance, String check, Line caller) {
		return Link.of(Lane.WRITE, Program.VIP, check,
				instance.vips().stream().findFirst().map(Members::label).orElse(""), caller);
	}

	/** Each member must offer the same address for writes. */
	private List<Link> managers() {
		List<VipManager> all = this.setup.companions()
			.vipManagers()
			.stream()
			.filter((one) -> Address.of(one.ip().word()).isIp()
					&& !one.key().word().matches("/(replica|read-only|a?sync).*"))
			.toList();
		List<Link> links = new ArrayList<>();
		Majority.outliers(all, (one) -> one.ip().word(), (one, usual) -> {
			// A member can also hold a second address.
			if (!this.setup.memberHosts().contains(one.value().word()) || all.stream()
				.noneMatch((own) -> own.ip().word().equals(usual.ip().word())
						&& own.value().text().equals(one.value().text()))) {
				links.add(Link.of(Lane.WRITE, Program.VIP, "vip-manager-mismatch", one.ip().word(), one.ip().line())
					.broken("other-vip", usual.ip().line()));
			}
		});
		return links;
	}

	/** The leader's host must win the election, whichever member leads. */
	private Link election(VrrpInstance own, List<VrrpInstance> instances) {
		if (!own.followsLeader()) {
			boolean blind = own.tests(Tests.ANY_MEMBER) && !own.tests(Tests.UNKNOWN) && !own.tests(Tests.NOTHING);
			Link check = link(own, ELECTION, own.checkLine());
			return blind ? check.broken("role", Line.NONE) : check.unknown(Need.SCRIPT);
		}
		Link link = link(own, ELECTION, own.tracked().get(0).weightLine());
		if (own.onReplica().isEmpty()) {
			return link;
		}
		if (!own.preempts()) {
			return link.broken("nopreempt", own.block().get("nopreempt").line());
		}
		List<VrrpInstance> peers = instances.stream().filter(own::isPeerOf).toList();
		for (VrrpInstance leader : peers) {
			if (own.onReplica().getAsInt() >= leader.priority(true)) {
				return link(own, ELECTION, link.caller().or(own.block().get("priority").line())).broken("priority",
						leader.block().get("priority").or(leader.block().directive()).line());
			}
		}
		return (peers.size() + 1 < Math.max(2, own.hosts().size())) ? link.unknown(Need.PEER_KEEPALIVED) : link;
	}

	/** A check that can't pass keeps its host from ever taking the address. */
	private Stream<Link> check(VrrpInstance instance, VrrpInstance.Tracked tracked, List<VrrpInstance> instances) {
		CheckScript script = tracked.script();
		Address url = script.address();
		String id = "vip-check-cannot-pass";
		boolean decides = this.setup.isDirect() || tracked.weight() == 0;
		Lane lane = decides ? Lane.HEALTH : Lane.READ;
		Set<String> vips = this.setup.vips();
		if (!url.hasPort()) {
			return Stream.empty();
		}
		boolean api = url.port().equals("8008") || isApi(url.port());
		if (!api && !this.setup.isDirect() && script.tests() != Tests.LEADER) {
			Link local = Link.of(lane, Program.HAPROXY, id, "", script.line());
			return this.setup.wholeHaproxy()
				.stream()
				.filter((file) -> script.tests() == Tests.PROXY && url.isLoopback())
				.max(Comparator.comparing((file) -> file.line().closeness(script.line())))
				.map((file) -> Link
					.any(Proxies.listeners(file.proxies().stream()).map((one) -> one.accept(local, url))))
				.stream();
		}
		if (!api && script.tests() != Tests.LEADER && script.tests() != Tests.ROLE_IN_JSON) {
			return Stream.empty();
		}
		Optional<ReviewedMember> host = this.members.at(Address.of(instance.source().last()))
			.or(() -> this.members.owning(instance.block().directive().line()));
		Optional<ReviewedMember> asked = this.members.at(url);
		Link whole = Link.of(lane, Program.API, id, "", script.line());
		if ((script.path() == RestPath.NOBODY && script.tests() == Tests.UNKNOWN)
				|| (script.line().text().contains("/standby") && !this.setup.shared().isStandbyCluster())) {
			return Stream.of(whole.faulty(false, "path", Line.NONE));
		}
		if (vips.contains(url.host())) {
			return Stream.of(whole.broken("vip", this.setup.vipLine(url.host())));
		}
		List<CheckScript> others = instances.stream()
			.filter(instance::isPeerOf)
			.flatMap((peer) -> peer.tracked().stream().limit(Members.MOST).map(VrrpInstance.Tracked::script))
			.filter((other) -> !other.line().equals(script.line()))
			.toList();
		if (this.setup.isDirect() && url.isIp() && !url.isLoopback()) {
			// One script file can stand for the scripts of all hosts.
			boolean inline = script.line() == tracked.command().line();
			if (host.filter((own) -> own.address().isIp() && !own.isAt(url)).isPresent()
					&& (inline || this.setup.scripts().size() >= instances.size())) {
				return Stream.of(whole.broken("other-host", instance.source().line().or(host.get().advertised())));
			}
			Optional<CheckScript> copy = others.stream().filter((other) -> other.address().equals(url)).findFirst();
			if (copy.isPresent() && host.filter((own) -> own.isAt(url)).isEmpty()) {
				return Stream.of(whole.broken("other-host", copy.get().line()));
			}
		}
		// A member that another host's check asks by its address runs that check.
		return asked.or(() -> host)
			.map(Stream::of)
			.orElseGet(() -> this.members.all()
				.stream()
				.filter((member) -> (!url.isIp() || url.isLoopback()) && others.stream()
					.noneMatch((other) -> !other.address().isLoopback() && member.isAt(other.address()))))
			.map((member) -> member.answer(Link.of(lane, Program.API, id, member.name(), script.line()), url,
					script.usesTls(), script.hasCertificate(), vips));
	}

	/**
	 * A script can ask several members in a loop, which hides their hosts but not the
	 * port.
	 */
	private Stream<Link> peerChecks(VrrpInstance.Tracked tracked) {
		return tracked.script()
			.code()
			.stream()
			.limit(Proxies.MOST)
			.filter((line) -> PEER_CHECK.matcher(line.text()).results().anyMatch((url) -> !isApi(url.group(1))))
			.map((line) -> Link.of(Lane.HEALTH, Program.API, "vip-check-cannot-pass", "", line)
				.faulty(false, "port", Line.NONE));
	}

	private boolean isApi(String port) {
		return this.members.all().stream().anyMatch((one) -> one.api(Set.of()).hasPort(port));
	}

	private Link unused(String vip, List<VrrpInstance> instances) {
		Link link = Link.of(Lane.WRITE, Program.VIP, "address-conflict", vip, this.setup.vipLine(vip));
		Optional<Directive> source = instances.stream()
			.map(VrrpInstance::source)
			.filter((one) -> one.last().equals(vip))
			.findFirst();
		return this.members.at(Address.of(vip))
			.filter((member) -> this.members.all().size() > 1)
			.map((member) -> link.broken("twice", member.advertised()))
			.orElse(source.map((one) -> link.broken("twice", one.line()).reversed()).orElse(link));
	}

	/** Keepalived can also hold addresses for other services, so one is enough. */
	private Link toProxy(HaproxyFile file, List<String> vips) {
		Stream<Listener> fronts = Proxies.listeners(file.writes().stream().flatMap((one) -> one.frontends().stream()));
		return Link.any(fronts.flatMap((front) -> vips.stream().map((vip) -> {
			Link link = Link.of(Lane.WRITE, Program.HAPROXY, SERVICE, "", this.setup.vipLine(vip));
			return front.accept(link, new Address(vip, front.port())).reversed();
		})));
	}

	private List<Link> toMembers(List<String> vips, List<VrrpInstance> instances) {
		// Without a check for the leader, the address might be meant for a proxy.
		if (!instances.isEmpty() && instances.stream().noneMatch(VrrpInstance::followsLeader)) {
			return List.of();
		}
		List<Link> links = new ArrayList<>();
		List<Address> hosts = instances.stream().flatMap((one) -> one.hosts().stream()).distinct().toList();
		for (ReviewedMember member : this.members.all().stream().filter(ReviewedMember::promotable).toList()) {
			vips.stream()
				.map((vip) -> this.databases.reachVip(
						Link.of(Lane.WRITE, Program.POSTGRESQL, SERVICE, member.name(), this.setup.vipLine(vip)),
						member, vip))
				.min(Comparator.comparing((path) -> path.get(0).state()))
				.ifPresent((path) -> path
					.forEach((link) -> links.add(link.check().equals(SERVICE) ? link.reversed() : link)));
			if (hosts.size() > 1 && hosts.stream().allMatch(member.address()::isNeighbourOf)
					&& instances.get(0).source().isPresent()) {
				Line peers = instances.get(0).block().get("unicast_peer").line();
				links.add(Link.of(Lane.WRITE, Program.POSTGRESQL, SERVICE, member.name(), peers)
					.faulty(false, "no-keepalived", member.advertised()));
			}
		}
		return links;
	}

}
