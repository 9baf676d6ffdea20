package dev.pghaadvisor.review.path;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Majority;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Proxy;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Line;

/**
 * Finds the database hosts in Patroni's files, in its list and among HAProxy's servers.
 */
final class Members {

	static final int MOST = 16;

	private static final PatroniFile NO_FILE = new PatroniFile(Entry.ABSENT, true, Optional.empty());

	private final List<ReviewedMember> all = new ArrayList<>();

	private final PatroniFile like;

	Members(Setup setup) {
		boolean whole = setup.patroni().stream().anyMatch(PatroniFile::isWhole);
		this.like = Majority.of(
				setup.patroni()
					.stream()
					.filter((file) -> file.isWhole() == whole)
					.sorted(Comparator.comparing((file) -> -file.root().map().size()))
					.toList(),
				(file) -> whole ? List.of(file.dcsEndpoints().addresses(), file.usesEtcdTls(),
						file.login("superuser").at("password").text(), file.etcd().at("password").text(),
						file.login("replication").at("username").text(),
						file.login("replication").at("password").text()) : "")
			.orElse(NO_FILE);
		List<PatroniFile> unused = new ArrayList<>(setup.patroni());
		for (Setup.Peer peer : setup.members().stream().limit(MOST).toList()) {
			PatroniFile own = unused.stream()
				.filter((file) -> file.at("name").isSet() ? file.at("name").word().equals(peer.name())
						: file.address().host().equals(peer.address().host()))
				.max(Comparator.comparing(PatroniFile::isWhole))
				.orElse(NO_FILE);
			unused.removeIf((file) -> file == own);
			add(peer.name(), setup.list().isPresent() ? peer.address() : likeliest(peer, own, setup),
					peer.promotable() && own.isPromotable(), own);
		}
		complete(setup.servers().stream().limit(MOST).toList(),
				setup.list().filter((list) -> !list.fragment()).isEmpty());
		if (this.all.isEmpty()) {
			add("", Address.of(""), true, this.like);
		}
	}

	/**
	 * One mistyped line doesn't move a member, because several lines have its address.
	 */
	private static Address likeliest(Setup.Peer peer, PatroniFile own, Setup setup) {
		Address api = Address.of(own.at("restapi/connect_address").text());
		List<Address> votes = new ArrayList<>(List.of(api, peer.address()));
		List.of("restapi/listen", "postgresql/listen").forEach((path) -> votes.addAll(own.at(path).addresses()));
		setup.servers()
			.stream()
			.filter((one) -> one.name().equals(peer.name()))
			.forEach((one) -> votes.add(one.address()));
		Function<Address, Long> count = (
				host) -> votes.stream().filter((one) -> one.host().equals(host.host())).count();
		boolean outvoted = peer.address().isNeighbourOf(api) && count.apply(api) >= count.apply(peer.address());
		return outvoted ? new Address(api.host(), peer.address().port()) : peer.address();
	}

	/** One member's file says nothing about the others, but HAProxy lists them all. */
	private void complete(List<Proxy.Server> servers, boolean mightBeMore) {
		List<Proxy.Server> unused = new ArrayList<>(servers);
		List<ReviewedMember> unlisted = new ArrayList<>();
		this.all.forEach((member) -> server(member, servers).ifPresentOrElse((server) -> {
			unused.remove(server);
			alias(member, server);
		}, () -> unlisted.add(member)));
		// Names can't be compared with addresses, so they are paired in their order.
		unlisted.forEach((member) -> unused.stream()
			.filter((server) -> alias(member, server))
			.findFirst()
			.ifPresent(unused::remove));
		for (Proxy.Server server : unused) {
			if (mightBeMore && this.all.size() < servers.size()) {
				add(server.name(), server.address(), true, NO_FILE).hosts().add(server.address().shortHost());
			}
		}
	}

	private static boolean alias(ReviewedMember member, Proxy.Server server) {
		boolean incomparable = !server.address().isComparableTo(member.address());
		if (incomparable) {
			member.hosts().add(server.address().shortHost());
		}
		return incomparable;
	}

	private ReviewedMember add(String name, Address address, boolean promotable, PatroniFile own) {
		Stream<String> names = Stream.concat(
				Stream.of(name, address.host(), own.address().host(), own.at("restapi/connect_address").text()),
				own.container().stream().flatMap((service) -> service.names().stream()));
		Set<String> hosts = names.map(Address::of)
			.filter((one) -> one.isKnown() && !one.isNeighbourOf(address)
					&& (!one.isLoopback() || own.listensOnLoopback("postgresql") || own == NO_FILE))
			.map(Address::shortHost)
			.collect(Collectors.toCollection(HashSet::new));
		String label = label(name.isEmpty() ? address.host() : name);
		boolean taken = this.all.stream().anyMatch((other) -> other.name().equals(label));
		ReviewedMember member = new ReviewedMember(taken ? label + " (" + (this.all.size() + 1) + ")" : label, address,
				hosts, promotable, own, this.like);
		this.all.add(member);
		return member;
	}

	/** Other text could be a secret. */
	static String label(String typed) {
		return typed.matches("[\\w.:<>-]{1,60}") ? typed : "?";
	}

	List<ReviewedMember> all() {
		return this.all;
	}

	Optional<ReviewedMember> at(Address address) {
		return this.all.stream().filter((member) -> !address.isLoopback() && member.isAt(address)).findFirst();
	}

	/** The member in whose folder a line is, or on whose host it was collected. */
	Optional<ReviewedMember> owning(Line line) {
		List<ReviewedMember> sent = this.all.stream().filter((one) -> one.own() != NO_FILE).toList();
		// The last bit only compares the files' names.
		ToIntFunction<ReviewedMember> rank = (one) -> one.own().root().line().file().equals(line.file()) ? 0
				: line.closeness(one.own().root().line()) / 2;
		return sent.stream()
			.filter((one) -> (sent.size() == 1) ? one.has(line)
					: sent.stream().allMatch((other) -> other == one || rank.applyAsInt(other) < rank.applyAsInt(one)))
			.findFirst();
	}

	/** The server with a member's address, or else the one with its name. */
	Optional<Proxy.Server> server(ReviewedMember member, List<Proxy.Server> servers) {
		Predicate<Proxy.Server> named = (server) -> server.name().equalsIgnoreCase(member.name());
		// Members on one machine differ only in their ports.
		return servers.stream()
			.filter((server) -> !server.address().isLoopback()
					|| server.address().port().equals(member.address().port()) || !member.address().isLoopback())
			.filter((server) -> member.hosts().contains(server.address().shortHost()) && (named.test(server) || this.all
				.stream()
				.noneMatch((other) -> other.name().equalsIgnoreCase(server.name()) && other.isAt(server.address()))))
			.max(Comparator.comparing(named::test)
				.thenComparing((server) -> server.address().port().equals(member.address().port())))
			.or(() -> servers.stream().filter(named).findFirst());
	}

}
