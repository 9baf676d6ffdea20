package dev.pghaadvisor.review.path;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.CheckScript;
import dev.pghaadvisor.review.config.Directive;
import dev.pghaadvisor.review.config.HaproxyFile;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Proxy;
import dev.pghaadvisor.review.config.RestPath;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.VrrpInstance;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.Program;

/** The links from HAProxy to the members, for sessions and for health checks. */
record Proxies(Setup setup, Members members, Databases databases) {

	static final int MOST = 32;

	private static final String SERVER = "haproxy-server-unreachable";

	private static final String MISSING = "haproxy-member-missing";

	private static final String CHECK = "haproxy-check-cannot-pass";

	private static final String ROLE = "haproxy-role-blind";

	/** Where a proxy accepts its clients. */
	static Listener front(Proxy proxy) {
		List<Proxy> frontends = proxy.frontends().stream().limit(MOST).toList();
		return new Listener(frontends.stream().flatMap((frontend) -> frontend.binds().stream()).toList(),
				frontends.stream().findFirst().orElse(proxy).bindLine(), Need.HAPROXY);
	}

	static Stream<Listener> listeners(Stream<Proxy> sections) {
		return sections.limit(MOST)
			.filter((one) -> !one.binds().isEmpty())
			.map((one) -> new Listener(one.binds(), one.bindLine(), Need.HAPROXY));
	}

	List<Link> links() {
		List<Link> links = new ArrayList<>();
		for (HaproxyFile file : this.setup.wholeHaproxy()) {
			List<Proxy> writes = file.toLeader(MOST);
			// A section can exist only for the checks that others track.
			writes.stream()
				.filter((proxy) -> writes.stream().noneMatch((other) -> other.tracked().equals(proxy.name()))
						|| !front(proxy).binds().isEmpty())
				.forEach((proxy) -> links.add(entry(file, proxy)));
			writes.stream().filter(file.writes()::contains).flatMap(this::role).forEach(links::add);
			if (writes.isEmpty() && !file.databases().isEmpty()) {
				links.add(Link.of(Lane.WRITE, Program.HAPROXY, ROLE, "", file.line()).unknown(Need.WRITE_PROXY));
			}
			Stream.concat(writes.stream(), file.databases().stream().limit(MOST))
				.distinct()
				.filter((proxy) -> !proxy.tracked().isEmpty() || !this.setup.isPoolerTier(proxy))
				.forEach((proxy) -> servers(file, proxy, writes.contains(proxy), links));
		}
		boolean expected = !this.setup.haproxy().isEmpty()
				|| this.setup.writeVips().stream().anyMatch((vip) -> vip.tests(CheckScript.Tests.PROXY));
		if (expected && links.stream().noneMatch((link) -> link.check().equals(ROLE))) {
			links.add(Link.of(Lane.WRITE, Program.HAPROXY, ROLE, "", Line.NONE)
				.unknown(this.setup.haproxy().stream().allMatch(HaproxyFile::fragment) ? Need.HAPROXY
						: Need.WRITE_PROXY));
		}
		return links;
	}

	/**
	 * HAProxy lets two sections bind one port, and the kernel then splits the clients.
	 */
	private Link entry(HaproxyFile file, Proxy proxy) {
		Listener front = front(proxy);
		Link link = Link.of(Lane.WRITE, Program.HAPROXY, "address-conflict",
				front.port().matches("\\d{1,5}") ? ":" + front.port() : "", front.line());
		Stream<Listener> sections = listeners(
				file.proxies().stream().filter((other) -> !proxy.frontends().contains(other)));
		Stream<Listener> neighbours = this.members.all()
			.stream()
			.filter((member) -> sources().stream().anyMatch(member::isAt) || member.has(front.line()))
			.flatMap((member) -> Stream.of(member.postgresql(this.setup.vips()), member.api(this.setup.vips())));
		return Stream.concat(sections, neighbours)
			.filter(front::overlaps)
			.findFirst()
			.map((other) -> link.faulty(other.certain(), "twice", other.line()))
			.orElse(front.binds().isEmpty() ? link.unknown(Need.HAPROXY) : link);
	}

	private Stream<Link> role(Proxy proxy) {
		Link link = Link.of(Lane.HEALTH, Program.API, ROLE, "",
				(proxy.checksHttp() ? proxy.request() : proxy.get("check").or(proxy.header())).line());
		Directive step = proxy.get("tcp-check");
		if (proxy.servers().size() < 2) {
			return Stream.of(link);
		}
		if (proxy.get("check").word(1).equals("external-check") || (step.isPresent() && !step.word(1).equals("connect"))
				|| proxy.servers().stream().anyMatch((server) -> server.has("agent-check") || server.has("track"))) {
			return Stream.of(link.unknown(Need.AGENT));
		}
		if (this.setup.isPoolerTier(proxy)) {
			return Stream.of(link.unknown(Need.POOLER_TIER));
		}
		if (proxy.isRoleBlind()) {
			return Stream.of(link.broken((proxy.checksHttp() && proxy.path() == RestPath.REPLICA) ? "replica" : "role",
					Line.NONE));
		}
		if (proxy.path() == RestPath.EVERY_MEMBER && !proxy.expectsBody()) {
			return Stream.of(link.faulty(false, "no-lock", Line.NONE));
		}
		return proxy.servers()
			.stream()
			.limit(Members.MOST)
			.map((server) -> (server.has("check") || server.has("disabled")) ? link
					: link.calledAt(server.line()).broken("unchecked", Line.NONE));
	}

	/** The addresses of the HAProxy hosts, as far as Keepalived's files agree on them. */
	List<Address> sources() {
		List<VrrpInstance> all = this.setup.writeVips()
			.stream()
			.limit(Members.MOST)
			.filter((one) -> one.hosts().size() <= Members.MOST)
			.toList();
		BiPredicate<VrrpInstance, Address> agreed = (own, host) -> all.stream()
			.noneMatch((peer) -> own.isPeerOf(peer) && peer.hosts().size() > 1 && !peer.hosts().contains(host));
		return all.stream()
			.flatMap((own) -> own.hosts().stream().filter((host) -> host.isIp() && agreed.test(own, host)))
			.distinct()
			.limit(Members.MOST)
			.toList();
	}

	private void servers(HaproxyFile file, Proxy proxy, boolean writes, List<Link> links) {
		List<Proxy.Server> servers = proxy.servers().stream().limit(Members.MOST).toList();
		List<Address> known = Stream
			.concat(sources().stream(),
					this.members.all()
						.stream()
						.filter((member) -> member.has(proxy.header().line()))
						.map(ReviewedMember::address))
			.filter((one) -> !one.isLoopback() || this.setup.isDemo())
			.distinct()
			.toList();
		List<Address> sources = known.isEmpty() ? List.of(Logins.ANYWHERE) : known;
		// Other networks hide a match, and a single server can be a virtual IP.
		boolean comparable = this.members.all()
			.stream()
			.anyMatch((member) -> (member.own().root().isSet() || this.setup.list().isPresent())
					&& servers.stream().anyMatch((server) -> member.isAt(server.address())));
		Lane health = writes ? Lane.HEALTH : Lane.READ;
		links.add(request(proxy, servers, health));
		for (ReviewedMember member : this.members.all()) {
			Line own = member.advertised();
			Proxy.Server server = this.members.server(member, servers).orElse(null);
			if (writes && member.promotable()) {
				Link listed = Link.of(Lane.WRITE, Program.POSTGRESQL, MISSING, member.name(), proxy.header().line());
				boolean absent = comparable
						&& servers.stream().anyMatch((one) -> one.address().isComparableTo(member.address()));
				Link missing = absent ? listed.broken("no-server", own) : listed.unknown(Need.ADDRESSES);
				links.add((server != null) ? enabled(listed, server) : missing);
			}
			if (server == null) {
				continue;
			}
			Link link = Link.of(writes ? Lane.WRITE : Lane.READ, Program.POSTGRESQL, SERVER, member.name(),
					server.line());
			Address target = server.address().orPort(front(proxy).port());
			if (!member.isAt(target) && target.isComparableTo(member.address())) {
				link = (comparable || target.isNeighbourOf(member.address()))
						? link.faulty(this.members.at(target).isPresent(), "other-host", own)
						: link.unknown(Need.ADDRESSES);
			}
			// PostgreSQL expects its own protocol first, also for TLS.
			Optional<String> foreign = Stream.of("send-proxy", "send-proxy-v2", "ssl").filter(server::has).findFirst();
			if (foreign.isPresent()) {
				link = link.calledAt(server.option(foreign.get()).line())
					.faulty(!foreign.get().equals("ssl"), "protocol", Line.NONE);
			}
			Proxy.Server tracked = file.tracked(server).orElse(server);
			if (!tracked.address().host().equals(target.host())
					&& this.members.at(tracked.address()).filter((other) -> other != member).isPresent()) {
				link = link.broken("other-host", tracked.line());
			}
			links.addAll(this.databases.reach(link, member, target, writes ? sources : List.of()));
			if (proxy.checksHttp() && server.has("check")) {
				links.add(check(proxy, server, member, health));
			}
		}
	}

	private static Link enabled(Link link, Proxy.Server server) {
		Directive off = server.option("disabled")
			.or((server.option("weight").number(1) == 0) ? server.option("weight") : Directive.ABSENT);
		return off.isPresent() ? link.calledAt(off.line()).broken("disabled", Line.NONE) : link;
	}

	/** The faults of a health check that need no other file. */
	private Link request(Proxy proxy, List<Proxy.Server> servers, Lane lane) {
		Function<Line, Link> link = (line) -> Link.of(lane, Program.API, CHECK, "", line);
		List<Proxy.Server> checked = servers.stream()
			.filter((server) -> proxy.checksHttp() && server.has("check"))
			.toList();
		String api = this.members.all().get(0).api(this.setup.vips()).port();
		if (checked.stream().anyMatch((server) -> List.of("8008", api).contains(proxy.checkPort(server)))) {
			if (proxy.path() == RestPath.NOBODY
					|| (lane == Lane.HEALTH && this.setup.shared().whole() && !this.setup.shared().isStandbyCluster()
							&& (this.setup.writes().size() < 2 || !proxy.name().contains("standby"))
							&& proxy.request().line().text().contains("/standby"))) {
				return link.apply(proxy.request().line()).broken("path", Line.NONE);
			}
			Directive wrong = proxy.expects(
					".* (! status 200|(?<!! )status (?!200)\\d{3}|! r?string .*(primary|master).*|(?<!! )r?string .*replica.*)");
			if (lane == Lane.HEALTH && wrong.isPresent() && proxy.path() != RestPath.REPLICA) {
				return link.apply(wrong.line()).broken("path", Line.NONE);
			}
			Directive renamed = proxy.expects("(?!.*(! |primary.*master|master.*primary)).*string .*"
					+ this.setup.versions().absentRole() + ".*");
			if (renamed.isPresent()) {
				return link.apply(renamed.line()).faulty(this.setup.versions().knows("patroni"), "renamed", Line.NONE);
			}
		}
		return checked.stream()
			.filter(proxy::checksDatabasePort)
			.findFirst()
			.map((server) -> link.apply(server.line()).broken("protocol", proxy.request().line()))
			.orElse(link.apply(proxy.request().line()));
	}

	private Link check(Proxy proxy, Proxy.Server server, ReviewedMember member, Lane lane) {
		Address host = server.has("addr") ? Address.of(server.option("addr").last()) : server.address();
		Link link = Link.of(lane, Program.API, CHECK, member.name(), server.line());
		if (server.has("addr") && this.members.at(host).filter((other) -> other != member).isPresent()) {
			return link.broken("other-host", member.own().at("restapi/connect_address").line());
		}
		Link answered = member.answer(link, new Address(host.host(), proxy.checkPort(server)),
				proxy.checksWithTls(server), server.has("crt"), this.setup.vips());
		// An option can be inherited, or be missing from the line that all servers
		// inherit.
		boolean shared = proxy.servers().stream().limit(MOST).noneMatch(proxy::checksWithTls);
		return answered.calledAt(switch (answered.why()) {
			case "port" -> server.option("port").line().or(server.line());
			case "tls" -> server.option("check-ssl")
				.or(shared ? proxy.get("default-server") : Directive.ABSENT)
				.line()
				.or(server.line());
			default -> server.line();
		});
	}

}
