package dev.pghaadvisor.review.path;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PgBouncerFile;
import dev.pghaadvisor.review.config.Proxy;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.path.Link.Lane;
import dev.pghaadvisor.review.path.Link.Program;
import dev.pghaadvisor.review.path.Link.State;

/** Follows a write from a member's address to PostgreSQL, perhaps through PgBouncer. */
record Databases(Setup setup, Members members, Logins logins) {

	private static final String CHECK = "pgbouncer-target-unreachable";

	private static final int MOST = 8;

	/**
	 * A member's PgBouncer.
	 *
	 * @param owner the member whose addresses the file names
	 */
	private record Pooler(PgBouncerFile file, ReviewedMember owner, Listener listener) {
	}

	/**
	 * @param sources the addresses that the connection can come from
	 */
	List<Link> reach(Link link, ReviewedMember member, Address target, List<Address> sources) {
		Listener postgresql = member.postgresql(this.setup.vips());
		Optional<Pooler> pooler = pooler(member);
		Link pooled = link.as(Program.PGBOUNCER, link.check());
		if (!postgresql.hasPort(target.port()) && !postgresql.forwarded().contains(target.port())) {
			if (pooler.filter(
					(one) -> one.listener().hasPort(target.port()) || !target.port().equals(member.address().port()))
				.isPresent() && !postgresql.binds().isEmpty()) {
				return through(pooler.get().listener().accept(pooled, target), pooler.get(), member);
			}
			if (target.port().equals("6432")) {
				return List.of(pooled.unknown(Need.PGBOUNCER));
			}
		}
		return Stream
			.concat(Stream.of(postgresql.accept(link, target)),
					sources.stream().map((source) -> this.logins.application(member, source)))
			.toList();
	}

	/** No file shows the port that applications use, but a pooler is there to be used. */
	List<Link> reachVip(Link link, ReviewedMember member, String vip) {
		List<Address> anywhere = List.of(Logins.ANYWHERE);
		List<Link> direct = reach(link, member, new Address(vip, member.postgresql(this.setup.vips()).port()),
				anywhere);
		return pooler(member).map((pooler) -> reach(link, member, new Address(vip, pooler.listener().port()), anywhere))
			.map((pooled) -> (pooled.get(0).isFaulty() && !direct.get(0).isFaulty())
					? List.of(pooled.get(0).atWorst(State.DOUBTFUL, Need.PGBOUNCER)) : pooled)
			.orElse(direct);
	}

	private Optional<Pooler> pooler(ReviewedMember member) {
		List<PgBouncerFile> files = this.setup.pgbouncer().stream().filter(PgBouncerFile::isWhole).toList();
		boolean shared = files.size() < this.members.all().size();
		// A member can also run a pooler for the virtual IP, which isn't on the way to
		// it.
		return files.stream()
			.filter((file) -> targets(file).noneMatch((one) -> this.setup.vips().contains(target(one).host())))
			.max(Comparator
				.comparing((PgBouncerFile file) -> owner(file, shared).map((one) -> (one == member) ? 2 : 0).orElse(1))
				.thenComparing((file) -> file.settings().line().closeness(member.own().root().line())))
			.map((file) -> {
				ReviewedMember owner = shared ? owner(file, true).orElse(member) : member;
				Entry addresses = file.settings().at("listen_addr");
				Entry port = file.settings().at("listen_port");
				// Without listen_addr, PgBouncer only has a socket.
				Listener listener = new Listener(
						(addresses.isSet() ? addresses.addresses() : List.of(Address.of("localhost"))).stream()
							.map((one) -> one.orPort(port.isSet() ? port.word() : "6432"))
							.toList(),
						port.or(addresses).or(file.settings()).line(), Need.PGBOUNCER);
				return new Pooler(file, owner,
						(owner == member) ? listener : listener.movedTo(member.address(), this.setup.vips()));
			});
	}

	/**
	 * @param shared whether one file stands for several, and can name its host as the
	 * target
	 */
	private Optional<ReviewedMember> owner(PgBouncerFile file, boolean shared) {
		return Stream
			.concat(Stream.of(file.settings().at("listen_addr")),
					targets(file).filter((one) -> shared).map((one) -> one.at("host")))
			.flatMap((hosts) -> hosts.addresses().stream().limit(MOST))
			.flatMap((host) -> this.members.at(host).stream())
			.findFirst();
	}

	private static Stream<Entry> targets(PgBouncerFile file) {
		return file.databases()
			.entrySet()
			.stream()
			.limit(MOST)
			.filter((one) -> !PgBouncerFile.isForReads(one.getKey()))
			.map(Map.Entry::getValue);
	}

	private List<Link> through(Link first, Pooler pooler, ReviewedMember member) {
		Listener postgresql = member.postgresql(this.setup.vips());
		Entry addresses = pooler.file().settings().at("listen_addr").or(pooler.file().settings());
		List<Link> links = new ArrayList<>(List.of(first.why().equals("address")
				? Link.of(first.lane(), first.program(), first.check(), first.to(), first.caller())
					.faulty(first.state() == State.BROKEN, "address", addresses.line())
				: first));
		targets(pooler.file()).forEach((database) -> {
			Link link = Link.of(first.lane(), Program.POSTGRESQL, CHECK, member.name(), database.line());
			String host = database.at("host").text();
			Address target = target(database);
			if (host.isEmpty() || host.startsWith("/")) {
				links.add(socket(link, member, host, target.port()));
			}
			else if (target.isLoopback() || pooler.owner().isAt(target)) {
				Address local = target.isLoopback() ? Address.of("127.0.0.1") : member.address();
				if (!isProxied(target)) {
					links.add(postgresql.accept(link, new Address(local.host(), target.port())));
					links.add(this.logins.application(member, local));
					// Nothing shows that the other members' poolers name their own hosts.
					if (!target.isLoopback() && pooler.owner() != member && owner(pooler.file(), false).isEmpty()) {
						links.add(link.as(Program.POSTGRESQL, "pgbouncer-fixed-host").unknown(Need.POOLER_HOST));
					}
				}
			}
			else if (this.members.at(target).isPresent() && !isProxied(target)) {
				links.add(link.as(Program.POSTGRESQL, "pgbouncer-fixed-host").broken("other-host", first.caller()));
			}
			else if (!this.setup.vips().contains(target.host())) {
				links.add(link.unknown(Need.ADDRESSES));
			}
		});
		if (pooler.file().databases().isEmpty()) {
			links.add(first.unknown(Need.PGBOUNCER));
		}
		return links;
	}

	private static Address target(Entry database) {
		return new Address(Address.of(database.at("host").text()).host(), database.at("port").word()).orPort("5432");
	}

	private boolean isProxied(Address target) {
		return fronts().anyMatch((bind) -> bind.port().equals(target.port()));
	}

	private Stream<Address> fronts() {
		return this.setup.haproxy()
			.stream()
			.flatMap((file) -> file.toLeader(MOST).stream())
			.flatMap((proxy) -> Proxies.front(proxy).binds().stream());
	}

	/** A socket's name has the port, and its folder must be one of PostgreSQL's. */
	private Link socket(Link link, ReviewedMember member, String folder, String port) {
		Listener postgresql = member.postgresql(this.setup.vips());
		Entry folders = this.setup.postgresql(member.file(), "parameters/unix_socket_directories");
		Link reached = postgresql.accept(link,
				new Address(postgresql.binds().stream().findFirst().orElse(Logins.ANYWHERE).host(), port));
		UnaryOperator<String> plain = (path) -> path.strip().replaceFirst("^/var/run/", "/run/").replaceFirst("/$", "");
		boolean differs = !folder.isEmpty() && folders.text().startsWith("/")
				&& Stream.of(folders.text().split(",")).map(plain).noneMatch(plain.apply(folder)::equals);
		return differs ? reached.broken("address", folders.line()) : reached;
	}

	/**
	 * The poolers in front of the virtual IP or HAProxy, and those that no path reached.
	 */
	List<Link> others() {
		Listener postgresql = this.members.all().get(0).postgresql(this.setup.vips());
		List<Proxy> writes = this.setup.writes();
		return this.setup.pgbouncer().stream().flatMap(Databases::targets).flatMap((database) -> {
			Address target = target(database);
			boolean vip = this.setup.vips().contains(target.host());
			Link link = Link.of(Lane.WRITE, Program.PGBOUNCER, CHECK, "", database.line());
			if (isProxied(target) || !target.hasPort() || !(vip || target.isLoopback())
					|| (postgresql.hasPort(target.port()) && (!vip || writes.isEmpty()))) {
				return Stream.of(link);
			}
			return Stream.of(writes.isEmpty() ? link.unknown(Need.HAPROXY)
					: link.faulty(vip, "port", vip ? Proxies.front(writes.get(0)).line() : postgresql.line()));
		}).toList();
	}

}
