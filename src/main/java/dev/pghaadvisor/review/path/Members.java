package dev.pghaadvisor.review.path;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Majority;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Proxy;
import dev.pghaadvisor.review.config.Setup;

/**
 * Finds the database hosts in Patroni's files, in its list and among HAProxy's servers.
 */
final class Members {

	static final int MOST = 16;

	private static final PatroniFile NO_FILE = new PatroniFile(Entry.ABSENT, true, Optional.empty());

	private final List<Member> all = new ArrayList<>();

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
			add(peer.name(), peer.address(), peer.promotable() && own.isPromotable(), own);
		}
		complete(setup.servers().stream().limit(MOST).toList(),
				setup.list().filter((list) -> !list.fragment()).isEmpty());
		if (this.all.isEmpty()) {
			add("", Address.of(""), true, this.like);
		}
	}

	/** One member's file says nothing about the others, but HAProxy lists them all. */
	private void complete(List<Proxy.Server> servers, boolean mightBeMore) {
		List<Proxy.Server> unused = new ArrayList<>(servers);
		List<Member> unlisted = new ArrayList<>();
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

	private static boolean alias(Member member, Proxy.Server server) {
		boolean incomparable = !server.address().isComparableTo(member.address());
		if (incomparable) {
			member.hosts().add(server.address().shortHost());
		}
		return incomparable;
	}

	private Member add(String name, Address address, boolean promotable, PatroniFile own) {
		Set<String> hosts = Stream
			.of(Stream.of(Address.of(name), address),
					Stream.of("postgresql", "restapi")
						.map((section) -> own.at(section + "/connect_address").text())
						.map(Address::of),
					own.container().stream().flatMap((service) -> service.names().stream()).map(Address::of))
			.flatMap((some) -> some)
			.filter((one) -> one.isKnown()
					&& (!one.isLoopback() || own.listensOnLoopback("postgresql") || own == NO_FILE))
			.map(Address::shortHost)
			.collect(Collectors.toCollection(HashSet::new));
		String label = label(name.isEmpty() ? address.host() : name);
		boolean taken = this.all.stream().anyMatch((other) -> other.name().equals(label));
		Member member = new Member(taken ? label + " (" + (this.all.size() + 1) + ")" : label, address, hosts,
				promotable, own, this.like);
		this.all.add(member);
		return member;
	}

	/** Other text could be a secret. */
	static String label(String typed) {
		return typed.matches("[\\w.:<>-]{1,60}") ? typed : "?";
	}

	List<Member> all() {
		return this.all;
	}

	Optional<Member> at(Address address) {
		return this.all.stream().filter((member) -> !address.isLoopback() && member.isAt(address)).findFirst();
	}

	/** The server with a member's address, or else the one with its name. */
	Optional<Proxy.Server> server(Member member, List<Proxy.Server> servers) {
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
