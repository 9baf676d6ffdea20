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
import dev.pghaadvisor.review.config.Majority;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.RestPath;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.VipManager;
import dev.pghaadvisor.review.config.VrrpInstance;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.Program;
import dev.pghaadvisor.review.path.Link.State;

/** Where the virtual IP goes, and what listens on it there. */
record Vips(Setup setup, Members members, Databases databases) {

	private static final String ELECTION = "vip-not-tied-to-leader";

	private static final String SERVICE = "vip-unreachable";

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
		// Any HAProxy host can serve the clients.
		boolean spare = !direct && checks.stream().anyMatch((link) -> !link.isFaulty());
		checks.forEach((link) -> links.add(spare ? link.atWorst(State.DOUBTFUL, Need.SCRIPT) : link));
		List<String> vips = Stream
			.concat(instances.stream().flatMap((instance) -> instance.vips().stream()),
					this.setup.companions().vipManagers().stream().map((manager) -> manager.ip().word()))
			.filter((vip) -> Address.of(vip).isIp())
			.distinct()
			.limit(Members.MOST)
			.toList();
		vips.forEach((vip) -> links.add(unused(vip, instances)));
		links.addAll(sameAddress(instances, direct));
		if (!vips.isEmpty()) {
			links.addAll(direct ? toMembers(vips, instances) : toProxies(vips));
		}
		return links;
	}

	private static Link link(VrrpInstance instance, String check, Line caller) {
		return Link.of(Lane.WRITE, Program.VIP, check,
				instance.vips().stream().findFirst().map(Members::label).orElse(""), caller);
	}

	/** Applications know one address, so every host must offer it to writes. */
	private List<Link> sameAddress(List<VrrpInstance> writes, boolean direct) {
		List<VrrpInstance> all = this.setup.vrrp()
			.stream()
			.limit(4L * Members.MOST)
			.filter((one) -> !one.vips().isEmpty())
			.toList();
		List<Link> links = new ArrayList<>();
		Majority.of(writes.stream().filter((one) -> !one.vips().isEmpty()).toList(), VrrpInstance::vips)
			.ifPresent((usual) -> {
				for (VrrpInstance one : all) {
					boolean sameRouter = one.block()
						.get("virtual_router_id")
						.last()
						.equals(usual.block().get("virtual_router_id").last());
					if (one.file() == usual.file() || !(direct || sameRouter)
							|| writes.stream().anyMatch((own) -> own.file() == one.file() && own.isPeerOf(usual))) {
						continue;
					}
					links.add(one.isPeerOf(usual)
							? link(one, ELECTION, one.block().directive().line()).faulty(direct, "role", Line.NONE)
							: link(one, "vrrp-peers-differ", address(one)).faulty(direct && !one.fragment(),
									"other-vip", address(usual)));
				}
			});
		List<VipManager> managers = this.setup.companions()
			.vipManagers()
			.stream()
			.filter((one) -> Address.of(one.ip().word()).isIp()
					&& !one.key().word().matches("/(replica|read-only|a?sync).*"))
			.toList();
		Majority.of(managers, (one) -> one.ip().word())
			.ifPresent((usual) -> managers.stream()
				.filter((one) -> !one.ip().word().equals(usual.ip().word()) && managers.stream()
					.noneMatch((own) -> own.ip().word().equals(usual.ip().word())
							&& own.value().text().equals(one.value().text())
							&& this.setup.memberHosts().contains(own.value().word())))
				.forEach((one) -> links
					.add(Link.of(Lane.WRITE, Program.VIP, "vip-manager-mismatch", one.ip().word(), one.ip().line())
						.broken("other-vip", usual.ip().line()))));
		if (direct && writes.isEmpty() && managers.isEmpty() && !all.isEmpty()) {
			links.add(
					link(all.get(0), ELECTION, all.get(0).block().directive().line()).faulty(false, "path", Line.NONE));
		}
		return links;
	}

	private static Line address(VrrpInstance instance) {
		return instance.block().block("virtual_ipaddress").children().get(0).directive().line();
	}

	/** The leader's host must win the election, whichever member leads. */
	private Link election(VrrpInstance own, List<VrrpInstance> instances) {
		if (!own.tests(Tests.LEADER) && !own.tests(Tests.ROLE_IN_JSON)) {
			boolean blind = own.tests(Tests.ANY_MEMBER) && !own.tests(Tests.UNKNOWN) && !own.tests(Tests.NOTHING);
			return blind ? link(own, ELECTION, own.tracked().get(0).command().line()).broken("role", Line.NONE)
					: link(own, ELECTION,
							own.tracked()
								.stream()
								.map((one) -> one.command().line())
								.findFirst()
								.orElse(own.block().directive().line()))
						.unknown(Need.SCRIPT);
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
		boolean api = url.port().equals("8008")
				|| this.members.all().stream().anyMatch((one) -> one.api(vips).hasPort(url.port()));
		if (!api && !this.setup.isDirect() && script.tests() != Tests.LEADER) {
			return this.setup.haproxy()
				.stream()
				.filter((file) -> !file.fragment() && script.tests() == Tests.PROXY && url.isLoopback())
				.max(Comparator.comparing((file) -> file.line().closeness(script.line())))
				.map((file) -> file.proxies()
					.stream()
					.limit(Proxies.MOST)
					.filter((proxy) -> !proxy.binds().isEmpty())
					.map((proxy) -> new Listener(proxy.binds(), proxy.bindLine(), Need.HAPROXY)
						.accept(Link.of(lane, Program.HAPROXY, id, "", script.line()), url)))
				.map(Link::any)
				.stream();
		}
		if (!api && script.tests() != Tests.LEADER && script.tests() != Tests.ROLE_IN_JSON) {
			return Stream.empty();
		}
		Optional<Member> host = this.members.at(Address.of(instance.block().get("unicast_src_ip").last()));
		Optional<Member> asked = this.members.at(url);
		Link whole = Link.of(lane, Program.API, id, "", script.line());
		if ((script.path() == RestPath.NOBODY && script.tests() == Tests.UNKNOWN)
				|| (script.line().text().contains("/standby") && !this.setup.shared().isStandbyCluster())) {
			return Stream.of(whole.faulty(false, "path", Line.NONE));
		}
		if (vips.contains(url.host())) {
			return Stream.of(whole.broken("vip", this.setup.vipLine(url.host())));
		}
		if (this.setup.isDirect() && url.isIp() && !url.isLoopback()) {
			// One script file can stand for the scripts of all hosts.
			boolean inline = script.line() == tracked.command().line();
			if (host.filter((own) -> own.address().isIp() && !own.isAt(url)).isPresent()
					&& (inline || this.setup.scripts().size() >= instances.size())) {
				return Stream.of(whole.broken("other-host", instance.block().get("unicast_src_ip").line()));
			}
			Optional<CheckScript> copy = instances.stream()
				.filter(instance::isPeerOf)
				.flatMap((peer) -> peer.tracked().stream().limit(Members.MOST).map(VrrpInstance.Tracked::script))
				.filter((other) -> !other.line().equals(script.line()) && other.address().equals(url))
				.findFirst();
			if (copy.isPresent()) {
				return Stream.of(whole.broken("other-host", copy.get().line()));
			}
		}
		return asked.or(() -> host)
			.map(Stream::of)
			.orElseGet(() -> this.members.all().stream().filter((member) -> !url.isIp() || url.isLoopback()))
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
			.filter((line) -> PEER_CHECK.matcher(line.text())
				.results()
				.anyMatch((url) -> this.members.all()
					.stream()
					.noneMatch((one) -> one.api(Set.of()).hasPort(url.group(1)))))
			.limit(1)
			.map((line) -> Link.of(Lane.HEALTH, Program.API, "vip-check-cannot-pass", "", line).unknown(Need.LINE));
	}

	private Link unused(String vip, List<VrrpInstance> instances) {
		Link link = Link.of(Lane.WRITE, Program.VIP, "address-conflict", vip, this.setup.vipLine(vip));
		Stream<Line> members = this.members.at(Address.of(vip))
			.filter((member) -> this.members.all().size() > 1)
			.stream()
			.map((member) -> member.own().at("postgresql/connect_address").line());
		Stream<Line> sources = instances.stream()
			.map((instance) -> instance.block().get("unicast_src_ip"))
			.filter((source) -> source.last().equals(vip))
			.map(Directive::line);
		return Stream.concat(members, sources).findFirst().map((other) -> link.broken("twice", other)).orElse(link);
	}

	/** Keepalived can also hold addresses for other services, so one is enough. */
	private List<Link> toProxies(List<String> vips) {
		return this.setup.haproxy()
			.stream()
			.filter((file) -> !file.fragment())
			.map((file) -> Link.any(file.writes()
				.stream()
				.limit(Proxies.MOST)
				.map(Proxies::front)
				.flatMap((front) -> vips.stream()
					.map((vip) -> front.accept(
							Link.of(Lane.WRITE, Program.HAPROXY, SERVICE, "", this.setup.vipLine(vip)),
							new Address(vip, front.port()))))))
			.toList();
	}

	private List<Link> toMembers(List<String> vips, List<VrrpInstance> instances) {
		// Without a check for the leader, the address might be meant for a proxy.
		if (!instances.isEmpty()
				&& instances.stream().noneMatch((one) -> one.tests(Tests.LEADER) || one.tests(Tests.ROLE_IN_JSON))) {
			return List.of();
		}
		List<Link> links = new ArrayList<>();
		for (Member member : this.members.all().stream().filter(Member::promotable).toList()) {
			vips.stream()
				.map((vip) -> this.databases.reachVip(
						Link.of(Lane.WRITE, Program.POSTGRESQL, SERVICE, member.name(), this.setup.vipLine(vip)),
						member, vip))
				.min(Comparator.comparing((path) -> path.get(0).state()))
				.ifPresent(links::addAll);
			instances.stream()
				.filter((one) -> one.block().has("unicast_src_ip") && one.hosts().size() > 1 && member.address().isIp()
						&& one.hosts().stream().allMatch((host) -> host.isNeighbourOf(member.address())))
				.findFirst()
				.map((one) -> Link
					.of(Lane.WRITE, Program.POSTGRESQL, SERVICE, member.name(), one.block().get("unicast_peer").line())
					.faulty(false, "no-keepalived", member.own().at("postgresql/connect_address").line()))
				.ifPresent(links::add);
		}
		return links;
	}

}
