package dev.pghaadvisor.review.config;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.review.paste.Line;

/**
 * Everything that the files say about a cluster.
 *
 * @param etcdVoters the voters in {@code etcdctl member list}
 * @param variables the names of the {@code PATRONI_} variables
 * @param broken the places where Patroni's YAML doesn't parse
 * @param neighbours the other clusters in the same review
 */
public record Setup(List<PatroniFile> patroni, Shared shared, Optional<MemberList> list, List<EtcdFile> etcd,
		List<Line> etcdVoters, List<HaproxyFile> haproxy, List<VrrpInstance> vrrp, List<CheckScript> scripts,
		List<PgBouncerFile> pgbouncer, Set<String> variables, List<Line> broken, Versions versions,
		Companions companions, List<Setup> neighbours) {

	/** More members than any cluster has. The limit keeps comparisons of pairs cheap. */
	private static final int MOST_MEMBERS = 64;

	private static final Pattern STANZA = Pattern.compile("--stanza[= ][\"']?([\\w.-]+)");

	/** A database host that a Patroni file or {@code patronictl list} names. */
	public record Peer(String name, Address address, boolean promotable) {
	}

	private Stream<MemberList.Row> rows() {
		return this.list.stream().flatMap((table) -> table.rows().stream());
	}

	public List<Peer> members() {
		Stream<Peer> listed = rows().map((row) -> new Peer(row.name(), row.address(), !row.barred()));
		Stream<Peer> configured = this.patroni.stream()
			.map((file) -> new Peer(file.at("name").word(), file.address(), file.isPromotable()));
		Set<String> seen = new HashSet<>();
		return Stream.concat(listed, configured)
			.filter((peer) -> !peer.name().isEmpty() || peer.address().isKnown())
			.filter((peer) -> seen.add(peer.name().isEmpty() ? peer.address().toString() : peer.name())
					|| Address.isPlaceholder(peer.name()))
			.limit(MOST_MEMBERS)
			.toList();
	}

	/** The cluster's name, or empty if it's unknown or unusual. */
	public String scope() {
		return Majority
			.of(this.patroni.stream()
				.map((file) -> file.at("scope").text())
				.filter((scope) -> scope.matches("\\w[\\w.-]{0,60}"))
				.toList(), (scope) -> scope)
			.orElse("");
	}

	/**
	 * Returns whether files name different clusters, and neither HAProxy nor
	 * {@code patronictl list} shows that they are meant to be one.
	 */
	public boolean mightBeSeveral() {
		List<PatroniFile> files = this.patroni.stream().filter(PatroniFile::namesAMember).limit(MOST_MEMBERS).toList();
		Set<String> listed = Stream
			.concat(servers().stream().flatMap((server) -> Stream.of(server.name(), server.address().host())),
					rows().map((row) -> row.address().host()))
			.collect(Collectors.toSet());
		return files.stream()
			.filter((file) -> !listed.contains(file.address().host()) && !listed.contains(file.at("name").text()))
			.anyMatch((file) -> files.stream().anyMatch(file::namesAnotherCluster));
	}

	/** The name of the DCS, unless it is etcd or unknown. */
	public Optional<String> otherDcs() {
		return this.patroni.stream().flatMap((file) -> file.otherDcs().stream()).findFirst();
	}

	/** The number of members, or 0 if no file lists them all. */
	public int size() {
		if (this.list.filter((table) -> !table.fragment() && !table.rows().isEmpty()).isPresent()) {
			return this.list.orElseThrow().rows().size();
		}
		int listed = Math.max(servers().size(), containers().size());
		// One server can be a virtual IP, and each host can have its own Compose file.
		return (listed > 1) ? Math.max(listed, members().size()) : 0;
	}

	/** The members that the first proxy for writes lists. */
	public List<Proxy.Server> servers() {
		return writes().stream()
			.findFirst()
			.filter((proxy) -> !isPoolerTier(proxy))
			.map(Proxy::servers)
			.orElse(List.of());
	}

	/** The names and addresses of all database hosts. */
	public Set<String> databaseHosts() {
		return Stream.concat(memberHosts().stream(), servers().stream().map((server) -> server.address().host()))
			.collect(Collectors.toSet());
	}

	/** The names and addresses that the members themselves state. */
	public Set<String> memberHosts() {
		return members().stream()
			.flatMap((member) -> Stream.of(member.name(), member.address().host()))
			.filter((host) -> Address.of(host).isKnown())
			.collect(Collectors.toSet());
	}

	/**
	 * Returns whether a proxy's servers are poolers that might follow the leader
	 * themselves.
	 */
	public boolean isPoolerTier(Proxy proxy) {
		if (proxy.checksHttp() || !proxy.servers()
			.stream()
			.allMatch((server) -> server.address().port().equals("6432") || server.address().host().contains("bouncer")
					|| this.pgbouncer.stream()
						.anyMatch(
								(file) -> file.settings().at("listen_port").text().equals(server.address().port())))) {
			return false;
		}
		Set<String> members = memberHosts();
		return this.pgbouncer.isEmpty()
				? proxy.servers().stream().noneMatch((server) -> members.contains(server.address().host()))
				: this.pgbouncer.stream()
					.flatMap((file) -> file.databases().values().stream().limit(MOST_MEMBERS))
					.map((database) -> Address.of(database.at("host").text()))
					.noneMatch((target) -> target.isWildcard() || target.isLoopback() || target.host().startsWith("/")
							|| members.contains(target.host()));
	}

	/** The Compose services that run the members. */
	public List<ProcessEnvironment> containers() {
		return this.patroni.stream().flatMap((file) -> file.container().stream()).toList();
	}

	public List<HaproxyFile> wholeHaproxy() {
		return this.haproxy.stream().filter((file) -> !file.fragment()).toList();
	}

	Setup among(List<Setup> others) {
		return new Setup(this.patroni, this.shared, this.list, this.etcd, this.etcdVoters, this.haproxy, this.vrrp,
				this.scripts, this.pgbouncer, this.variables, this.broken, this.versions, this.companions, others);
	}

	/**
	 * A setting under {@code postgresql}. Parameters can also be in PostgreSQL's own
	 * files.
	 */
	public Entry postgresql(PatroniFile file, String path) {
		String name = path.substring(path.indexOf('/') + 1);
		return path.startsWith("parameters/") ? this.companions.parameter(file, name, true)
			.or(managed(file, path))
			.or(this.companions.parameter(file, name, false)) : managed(file, path);
	}

	/**
	 * Returns whether all members and their DCS run on one machine, each with its own
	 * port.
	 */
	public boolean isDemo() {
		return !this.patroni.isEmpty() && containers().isEmpty()
				&& this.patroni.stream()
					.allMatch((file) -> file.listensOnLoopback("restapi") && file.listensOnLoopback("postgresql")
							&& file.etcdEndpoints().addresses().stream().allMatch(Address::isLoopback))
				&& members().stream().allMatch((member) -> member.address().isLoopback())
				&& this.patroni.stream()
					.map((file) -> file.at("restapi/listen").text())
					.distinct()
					.count() == this.patroni.size();
	}

	/** A setting under {@code postgresql}. The member's own file wins. */
	public Entry managed(PatroniFile file, String path) {
		return file.at("postgresql/" + path).or(this.shared.at("postgresql/" + path));
	}

	/** Each member's file, or an empty one if there are only shared settings. */
	public List<PatroniFile> filesOrNone() {
		return this.patroni.isEmpty() ? List.of(new PatroniFile(Entry.ABSENT, true)) : this.patroni;
	}

	/** The timers that Patroni uses. It corrects them since 3.2. */
	public PatroniTimers timers() {
		return this.versions.isBefore("patroni", 3, 2) ? this.shared.timers() : this.shared.timers().corrected();
	}

	/** The write proxies of all HAProxy files. */
	public List<Proxy> writes() {
		return this.haproxy.stream().flatMap((file) -> file.writes().stream()).toList();
	}

	/** The instances whose VIP isn't meant for reads. */
	public List<VrrpInstance> writeVips() {
		return this.vrrp.stream().filter((instance) -> !instance.tests(CheckScript.Tests.REPLICA)).toList();
	}

	/**
	 * The number of etcd members, or 0 if only endpoints are known, which prove nothing.
	 */
	public int etcdMembers() {
		if (!this.etcdVoters.isEmpty()) {
			return this.etcdVoters.size();
		}
		if (this.etcd.stream()
			.allMatch((file) -> file.peers().isEmpty() && (!(file.isWhole() || file.isWholeContainer())
					|| file.at("discovery").isSet() || file.at("discovery-srv").isSet()))) {
			return 0;
		}
		// A member that joined only lists the members of that time.
		if (this.etcd.stream()
			.allMatch((file) -> file.at("initial-cluster-state").word().equals("existing") && file.peers().size() < 3)
				&& this.etcd.size() < 3) {
			return 0;
		}
		boolean isDemo = isDemo();
		IntStream peers = this.etcd.stream()
			.mapToInt((file) -> (int) file.peers().stream().map((peer) -> peer.split("=", 2)[0]).distinct().count());
		IntStream endpoints = this.patroni.stream()
			.mapToInt((file) -> (int) file.etcdEndpoints()
				.addresses()
				.stream()
				.filter((one) -> isDemo || !one.isLoopback())
				.distinct()
				.count());
		// A unit or an excerpt can belong to a member that has a file too.
		long files = this.etcd.stream()
			.filter((file) -> file.isWhole() || file.container().isPresent())
			.map((file) -> file.at("initial-advertise-peer-urls").or(file.at("advertise-client-urls")).text() + " "
					+ file.at("name").text() + file.container().map(ProcessEnvironment::name).orElse(""))
			.distinct()
			.count();
		int listed = peers.max().orElse(0);
		int most = (int) Math.max(files, endpoints.max().orElse(0));
		// A file that couldn't be read might list more.
		return (listed > 2 && files <= listed) ? listed
				: this.companions.unread().contains(ConfigTopic.ETCD) ? 0 : Math.max(listed, most);
	}

	/**
	 * Of the files that list the most etcd members, the one that most others agree with.
	 */
	public Optional<EtcdFile> usualEtcd() {
		int most = this.etcd.stream().mapToInt((file) -> file.peers().size()).max().orElse(0);
		return Majority.of(this.etcd.stream().filter((file) -> file.peers().size() == most).toList(),
				(file) -> Set.copyOf(file.peers()));
	}

	/** The virtual IPs of Keepalived and vip-manager. */
	public Set<String> vips() {
		return Stream
			.concat(this.vrrp.stream().limit(MOST_MEMBERS).flatMap((one) -> one.vips().stream()),
					this.companions.vipManagers().stream().map((manager) -> manager.ip().word()))
			.filter((vip) -> Address.of(vip).isKnown())
			.collect(Collectors.toSet());
	}

	public Line vipLine(String vip) {
		return Stream
			.concat(this.vrrp.stream()
				.limit(MOST_MEMBERS)
				.flatMap((one) -> one.block().list("virtual_ipaddress"))
				.filter((item) -> Address.of(item.word(0)).host().equals(vip))
				.map(Directive::line), this.companions.vipManagers().stream().map((manager) -> manager.ip().line()))
			.findFirst()
			.orElse(Line.NONE);
	}

	/** Returns whether nothing suggests that writes pass through HAProxy. */
	public boolean isDirect() {
		return this.haproxy.isEmpty() && !this.companions.unread().contains(ConfigTopic.HAPROXY)
				&& this.vrrp.stream().limit(MOST_MEMBERS).noneMatch((one) -> one.tests(CheckScript.Tests.PROXY));
	}

	/** Returns whether {@code patronictl list} shows a streaming replica. */
	public boolean streams() {
		return rows().limit(MOST_MEMBERS).anyMatch((row) -> row.state().equals("streaming"));
	}

	/** pgBackRest's stanza in a member's archive_command, or empty. */
	public String stanza(PatroniFile file) {
		return STANZA.matcher(postgresql(file, "parameters/archive_command").text())
			.results()
			.map((found) -> found.group(1))
			.findFirst()
			.orElse("");
	}

}
