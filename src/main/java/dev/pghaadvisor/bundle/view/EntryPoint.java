package dev.pghaadvisor.bundle.view;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.inventory.ImportedRole;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.Probes;
import dev.pghaadvisor.plan.network.DomainName;
import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;

/**
 * A cluster's entry point, as described in the README and scripts.
 *
 * @param plan the plan
 */
public record EntryPoint(ClusterPlan plan) {

	/** libpq's options that end a wait for a dead host. */
	public static final String KEEPALIVES = "keepalives_idle=10 keepalives_interval=5 keepalives_count=3 tcp_user_timeout=15000";

	/** Placeholder for the load balancer's name, which the user must fill in. */
	private static final String BALANCER = "BALANCER";

	/** Returns whether connection strings list several hosts. */
	public boolean multiHost() {
		return this.plan.shape().entry() == ClientAccess.MULTI_HOST;
	}

	/** The entry point's name, formatted as Markdown. */
	public String title() {
		return switch (this.plan.shape().entry()) {
			case KEEPALIVED, DIRECT -> "`" + address() + "`";
			case CLOUD_LB, EXTERNAL_LB -> "your load balancer";
			case MULTI_HOST -> (direct() ? "the hosts themselves, `" : "the HAProxy hosts, `") + address() + "`";
		};
	}

	/** One sentence on how the entry point finds the leader. */
	public String follows() {
		return switch (this.plan.shape().entry()) {
			case KEEPALIVED -> "The VIP follows the leader.";
			case DIRECT -> "This is the server's own address.";
			case CLOUD_LB, EXTERNAL_LB -> "The load balancer checks which host is the leader.";
			case MULTI_HOST -> "Client drivers find the host that accepts writes.";
		};
	}

	/** Host part of a libpq connection string. */
	public String address() {
		if (this.plan.shape().entry().balanced()) {
			return this.plan.inventory().names().stream().map(DomainName::value).findFirst().orElse(BALANCER);
		}
		Optional<Ipv4Address> last = listedLast().map(Host::address);
		return this.plan.write()
			.hosts()
			.stream()
			.sorted(Comparator.comparing((address) -> last.equals(Optional.of(address))))
			.map(Ipv4Address::value)
			.collect(Collectors.joining(","));
	}

	/**
	 * The first leader, if it is in a list of HAProxy hosts. Drivers try the hosts in
	 * order, and an HAProxy that dies with the leader can't close their connections.
	 */
	public Optional<Host> listedLast() {
		if (!multiHost() || direct()) {
			return Optional.empty();
		}
		// A kept server only joins once another host leads.
		Optional<HostName> kept = this.plan.inventory().find(InventoryFields.KEPT_HOST);
		return this.plan.with(Role.POSTGRESQL)
			.stream()
			.filter((host) -> !kept.equals(Optional.of(host.name())))
			.findFirst()
			.filter((host) -> host.has(Role.HAPROXY));
	}

	/** Returns whether the inventory has no name for the load balancer. */
	public boolean unnamed() {
		return address().equals(BALANCER);
	}

	/** TLS options of a libpq connection string, with a leading space. */
	public String libpqTls() {
		return tls() ? " sslmode=" + sslMode() + " sslrootcert=secrets/ca.crt" : "";
	}

	/** Hosts and ports of a pgjdbc connection string. */
	public String jdbcHosts() {
		return jdbcHosts((site) -> site.write().port());
	}

	/** TLS options of a pgjdbc connection string. */
	private String jdbcTls() {
		return tls() ? "&sslmode=" + sslMode() + "&sslrootcert=ca.crt" : "";
	}

	/**
	 * Skips host name verification if the certificates have no DNS name for the load
	 * balancer.
	 */
	public String sslMode() {
		return unnamed() ? "verify-ca" : "verify-full";
	}

	/**
	 * Returns a note that drills bypass the load balancer, or an empty string if there is
	 * no load balancer.
	 */
	public String drillNote() {
		if (this.plan.balancer() == null) {
			return "";
		}
		Probes probes = Objects.requireNonNull(this.plan.inventory().probes());
		int interval = probes.intervalSeconds();
		int threshold = probes.threshold();
		return ". The measurement and the forecast both exclude the load balancer" + (direct()
				? ". Add %d to %d s for its health checks".formatted((threshold - 1) * interval, threshold * interval)
				: "");
	}

	/**
	 * Returns whether each transaction can get another session. Otherwise, a driver's
	 * pool must keep resetting its sessions.
	 */
	public boolean poolsTransactions() {
		return this.plan.shape().addOns().pooler() == AddOns.Pooler.TRANSACTION;
	}

	/** Returns whether the pooler loses server-side prepared statements. */
	public boolean losesStatements() {
		return poolsTransactions() && !this.plan.shape().platform().recentPgBouncer();
	}

	/**
	 * A new connection must outlast the pause of a planned switchover, if it can wait at
	 * all.
	 */
	public int connectSeconds() {
		return holdsClients() ? 15 : 3;
	}

	/** The timeouts of a libpq connection string. */
	public String libpqTimeouts() {
		return "connect_timeout=" + connectSeconds() + " " + KEEPALIVES;
	}

	/** libpq's options for writes, apart from the address and the login. */
	public String libpqOptions(String authority) {
		return libpqTimeouts() + " target_session_attrs=read-write" + libpqTls().replace("secrets/ca.crt", authority);
	}

	/** pgjdbc has a separate limit of 5 s for the server's first answer. */
	private String jdbcWait() {
		return (holdsClients() && tls()) ? "&sslResponseTimeout=" + connectSeconds() * 1000 : "";
	}

	private boolean holdsClients() {
		return this.plan.shape().holdsClients()
				|| OtherSite.of(this.plan).filter((other) -> other.shape().holdsClients()).isPresent();
	}

	private boolean direct() {
		return this.plan.haproxy() == null;
	}

	public boolean tls() {
		return this.plan.transport() == Transport.TLS;
	}

	/** The entry points of both sites, starting with this one. */
	private List<EntryPoint> sites() {
		return Stream
			.concat(Stream.of(this), OtherSite.of(this.plan).map((other) -> new EntryPoint(other.sketch())).stream())
			.toList();
	}

	/** The hosts and ports of a libpq connection string for writes. */
	public String libpqHosts() {
		return libpqHosts((site) -> site.write().port());
	}

	public String libpqHosts(ToIntFunction<ClusterPlan> port) {
		return "host=" + hosts(port) + " port=" + ports(port);
	}

	/** libpq's list of hosts for writes. */
	public String hosts() {
		return hosts((site) -> site.write().port());
	}

	/** One port for all of {@link #hosts()}, or one for each. */
	public String ports() {
		return ports((site) -> site.write().port());
	}

	public boolean pooled() {
		return this.plan.shape().addOns().pooled();
	}

	/**
	 * Like {@link #ports()}, but past the pooler. A migration takes locks and changes
	 * settings for its whole session.
	 */
	public String migrationPorts() {
		return ports((site) -> site.unpooled().port());
	}

	/** Like {@link #jdbcUrl()}, but past the pooler. */
	public String migrationJdbcUrl() {
		return jdbcUrl((site) -> site.unpooled().port(), "primary");
	}

	private String hosts(ToIntFunction<ClusterPlan> port) {
		return jdbcHosts(port).replaceAll(":\\d+", "");
	}

	private String ports(ToIntFunction<ClusterPlan> port) {
		List<String> ports = Stream.of(jdbcHosts(port).split(",")).map((target) -> target.split(":")[1]).toList();
		return (Set.copyOf(ports).size() == 1) ? ports.get(0) : String.join(",", ports);
	}

	public String jdbcHosts(ToIntFunction<ClusterPlan> port) {
		return sites().stream()
			.flatMap((site) -> Stream.of(site.address().split(","))
				.map((host) -> host + ":" + port.applyAsInt(site.plan)))
			.distinct()
			.collect(Collectors.joining(","));
	}

	/** Each host and port that can accept writes, as {@code host:port}. */
	public List<String> targets() {
		return List.of(jdbcHosts().split(","));
	}

	/** The libpq connection string for writes, with the given timeouts. */
	public String libpq(String timeouts) {
		return "%s dbname=%s user=%s %s target_session_attrs=read-write%s".formatted(libpqHosts(), database(), user(),
				timeouts, libpqTls().replace("secrets/", ""));
	}

	/**
	 * pgjdbc's URL for writes. Its socketTimeout is only a backstop for the keepalives.
	 */
	public String jdbcUrl() {
		return jdbcUrl((site) -> site.write().port(), "primary");
	}

	public String jdbcUrl(ToIntFunction<ClusterPlan> port, String serverType) {
		return "jdbc:postgresql://%s/%s?user=%s&targetServerType=%s&connectTimeout=%s&socketTimeout=900&tcpKeepAlive=true"
			.formatted(jdbcHosts(port), database(), user(), serverType, connectSeconds()) + jdbcWait() + jdbcTls()
				+ (losesStatements() ? "&prepareThreshold=0" : "")
				+ ((targets().size() > 1) ? "&hostRecheckSeconds=2" : "");
	}

	/** After an import, applications use their own role instead of the cluster's. */
	public Optional<ImportedRole> importedRole() {
		return this.plan.inventory().importedRoles().stream().findFirst();
	}

	/** The database that has the application's data. */
	public String database() {
		return importedRole()
			.map((role) -> role.databases()
				.stream()
				.filter((name) -> !name.equals("postgres"))
				.findFirst()
				.orElse("postgres"))
			.orElse(this.plan.inventory().database().value());
	}

	public String user() {
		return importedRole().map(ImportedRole::name).orElse(this.plan.inventory().applicationUser()).value();
	}

}
