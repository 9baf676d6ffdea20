package dev.pghaadvisor.review.path;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.EtcdFile;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.Program;
import dev.pghaadvisor.review.path.Link.State;
import dev.pghaadvisor.review.syntax.EtcdSyntax;
import dev.pghaadvisor.review.syntax.SystemdSyntax;

/** The DCS's servers, the links to and between them, and their majority. */
final class Dcs {

	private static final String CLIENT = "dcs-unreachable";

	private static final String PEER = "etcd-peer-unreachable";

	private final Setup setup;

	private final Members members;

	private final List<Server> servers = new ArrayList<>();

	private final List<EtcdFile> files;

	private final boolean etcd;

	/** The number of voters in etcd's own files, or 0. */
	private final int stated;

	/** The number of voters, or 0 if no file shows it. */
	private final int size;

	private final Map<Server, Link> peers = new IdentityHashMap<>();

	private final Map<ReviewedMember, List<Link>> clients = new IdentityHashMap<>();

	/**
	 * One voter.
	 *
	 * @param url its peer URL, or else an endpoint
	 * @param hosts the names and addresses that stand for its host
	 */
	private record Server(String name, String url, Line line, Set<String> hosts, Optional<EtcdFile> file) {

		boolean isAt(Address address) {
			return this.hosts.contains(address.shortHost());
		}

		String label() {
			Address address = Address.of(this.url);
			return Members.label((address.isKnown() && !address.isLoopback()) ? address.host() : this.name);
		}

	}

	Dcs(Setup setup, Members members) {
		this.setup = setup;
		this.members = members;
		this.etcd = setup.otherDcs().isEmpty();
		this.stated = this.etcd ? setup.etcdMembers() : 0;
		this.files = setup.etcd()
			.stream()
			.filter((file) -> this.etcd && file.at("listen-client-urls").isSet())
			.toList();
		if (this.etcd) {
			findEtcd();
		}
		List<Address> endpoints = members.all()
			.stream()
			.filter((member) -> !client(member).usesEtcdProxy() && !client(member).at("consul").isSet())
			.flatMap((member) -> endpoints(member).stream())
			.filter((one) -> !one.isLoopback() && !setup.vips().contains(one.host()))
			.distinct()
			.limit(Members.MOST)
			.toList();

		// Patroni can list only some of the servers.
		this.size = (this.stated > 0) ? this.stated : (endpoints.size() >= (this.etcd ? 3 : 2)) ? endpoints.size() : 0;
		List<Server> unnamed = new ArrayList<>(this.servers);
		unnamed.removeIf((server) -> endpoints.stream().anyMatch(server::isAt));
		Line listed = client(members.all().get(0)).dcsEndpoints().line();
		for (Address endpoint : endpoints) {
			if (this.stated > 0 && this.servers.stream().anyMatch((server) -> server.isAt(endpoint))) {
				continue;
			}
			// Patroni can know the same servers by other names.
			Optional<Server> same = unnamed.stream()
				.filter((server) -> !Address.of(server.url).isComparableTo(endpoint)
						|| Address.of(server.url).isLoopback())
				.findFirst();
			same.ifPresent((server) -> server.hosts.add(endpoint.shortHost()));
			same.ifPresent(unnamed::remove);
			if (same.isEmpty() && (this.size == 0 || this.servers.size() < this.size)) {
				add("", endpoint.host() + ":" + endpoint.port(), listed);
			}
		}
		this.servers.forEach((server) -> this.peers.put(server,
				Link.all(Stream.of(server.file.map((file) -> starts(file, server.label()))
					.filter((link) -> link != Link.NONE)
					.orElseGet(() -> peer(server)), peer(server)))));
		members.all()
			.forEach((member) -> this.clients.put(member,
					endpoints(member).stream().map((endpoint) -> connect(member, endpoint)).toList()));
	}

	private void findEtcd() {
		for (Line voter : this.setup.etcdVoters()) {
			Stream.of(voter.text().split("[\\s,|=]+"))
				.filter((word) -> word.contains("://"))
				.findFirst()
				.ifPresent((url) -> add("", url, voter));
		}
		this.setup.usualEtcd()
			.filter((file) -> this.setup.etcdVoters().isEmpty())
			.ifPresent((file) -> file.peers()
				.stream()
				.map((peer) -> peer.split("=", 2))
				.filter((peer) -> peer.length == 2
						&& this.servers.stream().noneMatch((one) -> one.name.equals(peer[0])))
				.forEach((peer) -> add(peer[0], peer[1], file.at("initial-cluster").line())));
		for (EtcdFile file : this.files) {
			if (this.servers.size() < this.stated
					&& this.servers.stream().noneMatch((server) -> server.file.orElse(null) == file)) {
				Entry url = file.at("initial-advertise-peer-urls").or(file.at("advertise-client-urls"));
				add(file.at("name").text(), url.text().split(",", 2)[0], url.or(file.settings()).line());
			}
		}
	}

	private void add(String name, String url, Line line) {
		Address address = Address.of(url);
		Predicate<EtcdFile> named = (file) -> file.at("name").text().equals(name);
		Predicate<EtcdFile> there = (file) -> address.isKnown()
				&& file.at("initial-advertise-peer-urls").addresses().contains(address);
		Optional<EtcdFile> own = this.files.stream()
			.filter(there.or(named))
			.filter((file) -> this.servers.stream().noneMatch((server) -> server.file.orElse(null) == file))
			.max(Comparator.comparing(there::test).thenComparing(named::test));
		Set<String> hosts = Stream
			.concat(Stream.of(address), own.stream()
				.flatMap((file) -> Stream.concat(
						file.at("advertise-client-urls").addresses().stream().limit(Members.MOST),
						file.container().stream().flatMap((service) -> service.names().stream()).map(Address::of))))
			.filter(Address::isRemote)
			.map(Address::shortHost)
			.collect(Collectors.toCollection(HashSet::new));
		if (this.servers.size() < Members.MOST) {
			this.servers.add(new Server(name, url, line, hosts, own));
		}
	}

	private static PatroniFile client(ReviewedMember member) {
		return member.own().dcsEndpoints().isSet() ? member.own() : member.file();
	}

	/** In another member's file, that member's own address stands for this one's. */
	private List<Address> endpoints(ReviewedMember member) {
		PatroniFile file = client(member);
		List<Address> all = Stream
			.concat(file.dcsEndpoints().addresses().stream(), file.at("raft/self_addr").addresses().stream())
			.limit(Members.MOST)
			.map((one) -> this.etcd ? one.orPort("2379") : one)
			.toList();
		boolean moves = file != member.own() && all.size() == 1 && all.get(0).host().equals(file.address().host())
				&& (file.at("consul").isSet() || this.stated > 2);
		return moves ? List.of(new Address(member.address().host(), all.get(0).port())) : all;
	}

	private Link connect(ReviewedMember member, Address endpoint) {
		PatroniFile file = client(member);
		List<Server> there = this.servers.stream()
			.filter((server) -> endpoint.isLoopback() ? runsOn(server, member) || this.size == 1
					: server.isAt(endpoint))
			.toList();
		String to = there.isEmpty() ? Members.label(endpoint.host()) : there.get(0).label();
		Entry listed = file.dcsEndpoints();
		Stream<Entry> items = listed.list()
			.stream()
			.filter((one) -> Address.of(one.text()).orPort("2379").equals(endpoint));
		Link link = Link.of(Lane.LOCK, Program.DCS, CLIENT, to, items.findFirst().orElse(listed).line()).from(member);
		PatroniFile other = member.like();
		if (file.etcd().at("password").contradicts(other.etcd().at("password"))
				&& !file.etcd().at("username").contradicts(other.etcd().at("username"))) {
			link = link.faulty(false, "login", other.etcd().at("password").line().with("password: …"));
		}
		if (this.files.isEmpty() || file.usesEtcdProxy() || this.setup.vips().contains(endpoint.host())
				|| this.setup.haproxy().stream().anyMatch((haproxy) -> haproxy.binds(endpoint.port()))) {
			return likeOthers(link, file, other, endpoint).assuming(this.etcd ? Need.ETCD : Need.DCS_SERVERS);
		}
		if (there.isEmpty()) {
			return (endpoint.isLoopback() || this.size == 0 || !endpoint.isIp()) ? link.assuming(Need.ADDRESSES) : link
				.faulty(false, "no-voter", this.servers.stream().map(Server::line).findFirst().orElse(Line.NONE));
		}
		Link start = link;
		return Link.any(there.stream().map((server) -> serve(start, server, file, endpoint, file == member.own())));
	}

	/** Without the DCS's own files, the members can only contradict each other. */
	private Link likeOthers(Link link, PatroniFile file, PatroniFile other, Address endpoint) {
		List<Address> others = other.dcsEndpoints().addresses().stream().limit(Members.MOST).toList();
		List<Address> same = others.stream().filter((one) -> one.host().equals(endpoint.host())).toList();
		Line line = other.dcsEndpoints().line();
		if (file == other || endpoint.isLoopback()) {
			return link;
		}
		if (!same.isEmpty() && same.stream().noneMatch((one) -> one.orPort(endpoint.port()).equals(endpoint))) {
			return link.faulty(false, "port", line);
		}
		if (file.isWhole() && file.usesEtcdTls() != other.usesEtcdTls()) {
			return link.faulty(false, "tls", line);
		}
		return (same.isEmpty() && others.size() > 2 && endpoint.isComparableTo(others.get(0)))
				? link.faulty(false, "no-voter", line) : link;
	}

	private Link serve(Link link, Server server, PatroniFile client, Address endpoint, boolean own) {
		EtcdFile file = server.file.orElse(this.files.get(0));
		Entry urls = file.at("listen-client-urls");
		Listener listener = Listener.of(urls, "2379", Need.ETCD).in(file.container());
		Link reached = (server.file.isPresent() ? listener : listener.movedTo(endpoint, Set.of())).accept(link,
				endpoint);
		boolean tls = client.usesEtcdTls();
		boolean certain = own && server.file.isPresent() && client.isWhole();
		if (reached.state() == State.SOUND && !speaks(urls, endpoint.port(), tls)) {
			return reached.as(Program.DCS, "etcd-api-mismatch")
				.calledAt(client.etcd().at("protocol").line().or(link.caller()))
				.faulty(certain, "tls", urls.line());
		}
		Entry verify = file.clientCertificates();
		if (tls && verify.isOn() && !client.etcd().at("cert").isSet()) {
			return reached.calledAt(client.etcd().line().keyOnly()).faulty(certain, "certificate", verify.line());
		}
		// Patroni continues with the URLs that etcd advertises.
		Entry advertised = file.at("advertise-client-urls");
		Link next = Link.of(Lane.LOCK, Program.DCS, CLIENT, link.to(), advertised.line());
		return Link.all(Stream.of(reached,
				Link.any(advertised.addresses().stream().limit(Members.MOST).map((url) -> listener.accept(next, url)))
					.atWorst(State.DOUBTFUL, Need.ETCD)));
	}

	private static boolean speaks(Entry urls, String port, boolean tls) {
		List<String> all = Stream.of(urls.word().split(",")).map(String::strip).limit(Members.MOST).toList();
		List<String> onPort = all.stream().filter((url) -> Address.of(url).port().equals(port)).toList();
		return (onPort.isEmpty() ? all : onPort).stream().anyMatch((url) -> !url.startsWith(tls ? "http:" : "https:"));
	}

	private Link starts(EtcdFile file, String host) {
		Stream<Passage> own = this.setup.companions()
			.passages()
			.stream()
			.filter((one) -> one.has(file.settings().line()));
		return Link.to(Lane.LOCK, Program.DCS, host,
				Stream.concat(own.flatMap(SystemdSyntax::flaws), EtcdSyntax.flaws(file).stream()));
	}

	private Link peer(Server server) {
		Link link = Link.of(Lane.LOCK, Program.PEERS, PEER, server.label(), server.line);
		Address url = Address.of(server.url);
		if (!this.etcd || this.size < 2 || !server.url.contains("://")) {
			return Link.NONE;
		}
		if ((url.isLoopback() || url.isWildcard())
				&& this.servers.stream().anyMatch((other) -> !other.hosts.isEmpty())) {
			return link.broken("loopback", Line.NONE);
		}
		if (url.isKnown()
				&& this.servers.stream().anyMatch((other) -> other != server && other.url.equals(server.url))) {
			return link.broken("twice", Line.NONE);
		}
		EtcdFile file = server.file.orElse(null);
		if (file == null) {
			return link.assuming(Need.ETCD);
		}
		Entry urls = file.at("listen-peer-urls");
		if (!urls.isSet()) {
			// The default is localhost.
			return file.isWhole() ? link.faulty(false, "address", file.settings().line().keyOnly())
					: link.assuming(Need.ETCD);
		}
		Link reached = Listener.of(urls, "2380", Need.ETCD).in(file.container()).accept(link, url);
		reached = speaks(urls, url.port(), server.url.startsWith("https:")) ? reached
				: reached.broken("tls", urls.line());
		// If the member itself advertises that URL, it listens on the wrong one.
		return file.at("initial-advertise-peer-urls").text().contains(server.url) ? reached.reversed() : reached;
	}

	private static boolean runsOn(Server server, ReviewedMember member) {
		return !Collections.disjoint(server.hosts, member.hosts());
	}

	List<Link> links() {
		return Stream
			.concat(this.members.all().stream().flatMap((member) -> clientLinks(member).stream()),
					Stream.concat(this.servers.stream().map(this::peerLink),
							this.setup.etcd().stream().filter((file) -> this.etcd).map((file) -> starts(file, ""))))
			.toList();
	}

	private List<Link> clientLinks(ReviewedMember member) {
		return Objects.requireNonNull(this.clients.get(member));
	}

	private Link peerLink(Server server) {
		return Objects.requireNonNull(this.peers.get(server));
	}

	/** Whether a member reaches the DCS at all. */
	Link access(ReviewedMember member) {
		return clientLinks(member).isEmpty()
				? Link.of(Lane.LOCK, Program.DCS, CLIENT, "", Line.NONE).unknown(Need.WHOLE_PATRONI)
				: Link.any(clientLinks(member).stream());
	}

	/** Whether the DCS keeps its majority without a database host. */
	Link without(ReviewedMember lost) {
		boolean local = !client(lost).usesEtcdProxy() && this.etcd && !endpoints(lost).isEmpty()
				&& endpoints(lost).stream().allMatch(Address::isLoopback);
		return without(lost.name(), (server) -> runsOn(server, lost), local ? 1 : 0, lost.advertised());
	}

	/** The same for each of the DCS's own hosts. */
	Map<String, Link> withoutOwnHosts() {
		Map<String, Link> losses = new LinkedHashMap<>();
		this.servers.stream()
			.filter((server) -> !server.hosts.isEmpty()
					&& this.members.all().stream().noneMatch((member) -> runsOn(server, member)))
			.forEach((server) -> losses.put(server.label(), without(server.label(),
					(other) -> !Collections.disjoint(other.hosts, server.hosts), 1, Line.NONE)));
		return losses;
	}

	private Link without(String host, Predicate<Server> isLost, int least, Line line) {
		Link link = Link.of(Lane.LOCK, Program.DCS,
				(this.etcd && this.size < 3) ? "etcd-too-few-members" : "dcs-no-majority", host,
				this.servers.stream().map(Server::line).findFirst().orElse(Line.NONE));
		if (this.size == 0) {
			// Consul's agents don't show its servers, and two hosts can't hold a
			// majority.
			boolean plausible = !this.etcd && (this.members.all().size() > 2 || this.members.all()
				.stream()
				.flatMap((member) -> endpoints(member).stream())
				.noneMatch((one) -> one.isLoopback() || this.members.at(one).isPresent()));
			return plausible ? link.assuming(Need.DCS_SERVERS)
					: link.unknown(this.etcd ? Need.ETCD_LIST : Need.DCS_SERVERS);
		}
		long spare = this.size - Math.max(least, this.servers.stream().filter(isLost).count()) - (this.size / 2 + 1);
		// Two members can work together if just one of them reaches the other.
		boolean alone = this.peers.values().stream().filter(Link::isFaulty).count() < 2;
		return (spare < 0) ? link.broken("majority", line)
				: this.servers.stream()
					.filter(isLost.negate())
					.map(this::peerLink)
					.sorted(Comparator.comparing(Link::state).reversed())
					.skip(spare)
					.findFirst()
					.filter((weakest) -> weakest.state() != State.SOUND)
					.map((weakest) -> (alone && !weakest.check().equals(Link.REJECTED))
							? weakest.atWorst(State.DOUBTFUL, Need.ETCD_LIST) : weakest)
					.orElse(link);
	}

	boolean isOn(ReviewedMember member) {
		return this.servers.stream().anyMatch((server) -> runsOn(server, member));
	}

}
