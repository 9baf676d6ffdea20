package dev.pghaadvisor.review.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A member's own Patroni file, with its variables applied.
 *
 * @param container the Compose service that runs the member
 */
public record PatroniFile(Entry root, boolean fragment, Optional<ProcessEnvironment> container) {

	private static final List<String> OTHER_STORES = List.of("Consul", "ZooKeeper", "Exhibitor", "Kubernetes", "Raft");

	PatroniFile(Entry root, boolean fragment) {
		this(root, fragment, Optional.empty());
	}

	/** The name of the DCS, unless it is etcd or unknown. */
	public Optional<String> otherDcs() {
		return OTHER_STORES.stream()
			.filter((name) -> !etcd().isSet() && at(name.toLowerCase(Locale.ROOT)).isSet())
			.findFirst();
	}

	public Entry dcsEndpoints() {
		return etcdEndpoints().or(at("consul/url"))
			.or(at("consul/host"))
			.or(at("zookeeper/hosts"))
			.or(at("raft/partner_addrs"));
	}

	/** The namespace without its slashes, or empty if it is unknown. */
	public String namespace() {
		return at("namespace").isSet() ? at("namespace").text().replaceAll("^/|/$", "") : isWhole() ? "service" : "";
	}

	/** The scope, or empty if it is unknown. */
	public String scope() {
		return Address.isPlaceholder(at("scope").text()) ? "" : at("scope").text();
	}

	/** Returns whether both files state a scope or a namespace, and those differ. */
	boolean namesAnotherCluster(PatroniFile other) {
		return Stream.of(List.of(scope(), other.scope()), List.of(namespace(), other.namespace()))
			.anyMatch((two) -> !two.get(0).equals(two.get(1))
					&& two.stream().noneMatch((one) -> one.isEmpty() || Address.isPlaceholder(one)));
	}

	/** The addresses of PostgreSQL and the REST API that have a port. */
	Stream<Address> endpoints() {
		return Stream.of(address(), Address.of(at("restapi/connect_address").text())).filter(Address::hasPort);
	}

	boolean isAmong(Set<Address> addresses) {
		return endpoints().anyMatch((one) -> one.isKnown() && addresses.contains(one));
	}

	/** Returns whether an absent setting really is absent. */
	public boolean isWhole() {
		return !this.fragment && at("restapi").isSet() && at("postgresql").isSet();
	}

	public Entry at(String path) {
		return this.root.at(path);
	}

	public Entry etcd() {
		return at("etcd3").or(at("etcd"));
	}

	public String etcdApi() {
		return Stream.of("etcd3", "etcd").filter((key) -> at(key).isSet()).findFirst().orElse("");
	}

	/** The setting that Patroni takes etcd's addresses from (dcs/etcd.py). */
	public Entry etcdEndpoints() {
		return etcd().at("proxy").or(etcd().at("url")).or(etcd().at("hosts")).or(etcd().at("host"));
	}

	public boolean usesEtcdProxy() {
		return etcd().at("proxy").isSet() || etcd().at("use_proxies").isOn();
	}

	public boolean usesEtcdTls() {
		return etcd().at("protocol").word().equals("https")
				|| etcdEndpoints().items().stream().anyMatch((one) -> one.text().contains("https:"));
	}

	/** The login of a role such as {@code replication}, also in its older form. */
	public Entry login(String role) {
		return at("postgresql/authentication/" + role).or(at("postgresql/" + role));
	}

	/** Returns whether the file says which member it is for. */
	public boolean namesAMember() {
		return at("name").isSet() || address().isKnown();
	}

	/** Tutorials give one file in full, and then only the lines that differ. */
	boolean isExcerptOf(PatroniFile other) {
		return this.container.isEmpty() && other.isWhole()
				&& ((other.at("scope").isSet() && !at("scope").isSet())
						|| (other.dcsEndpoints().isSet() && !dcsEndpoints().isSet() && otherDcs().isEmpty())
						|| (other.at("postgresql/data_dir").isSet() && !at("postgresql/data_dir").isSet()));
	}

	public Address address() {
		return Address
			.of(at("postgresql/connect_address").or(at("restapi/connect_address")).or(at("postgresql/listen")).text());
	}

	/** The address on which Patroni reaches its own server over TCP. */
	public Address localAddress() {
		List<Address> binds = at("postgresql/listen").addresses();
		return (binds.isEmpty() || binds.stream().anyMatch((bind) -> bind.isWildcard() || bind.isLoopback()))
				? Address.of("127.0.0.1") : binds.get(0);
	}

	public boolean isStandbyCluster() {
		return at("bootstrap/dcs/standby_cluster").isSet();
	}

	/** Returns whether {@code restapi} or {@code postgresql} only listens on loopback. */
	public boolean listensOnLoopback(String section) {
		List<Address> listen = at(section + "/listen").addresses();
		return !listen.isEmpty() && listen.stream().allMatch(Address::isLoopback);
	}

	public boolean isPromotable() {
		return !barring("nofailover", "failover_priority").isPresent();
	}

	/** The tag that keeps the member from being a synchronous standby, if any. */
	public Entry noSync() {
		return at("tags/nostream").isOn() ? at("tags/nostream") : barring("nosync", "sync_priority");
	}

	private Entry barring(String name, String priority) {
		Entry tag = at("tags/" + name);
		// Patroni applies Python's bool(), so the quoted "false" is true (tags.py).
		boolean allowed = tag.isSet() ? tag.isOff() && !tag.quoted() : at("tags/" + priority).number(1) > 0;
		return allowed ? Entry.ABSENT : tag.or(at("tags/" + priority));
	}

	/** The logins in the file, each with {@code username} and {@code password}. */
	public List<Entry> logins() {
		return Stream
			.of(at("postgresql/authentication").map().values().stream(), at("bootstrap/users").map().values().stream(),
					Stream.of(at("postgresql/superuser"), at("postgresql/replication"), at("restapi/authentication"),
							etcd()))
			.flatMap((logins) -> logins)
			.filter((login) -> login.at("password").isSet())
			.toList();
	}

}
