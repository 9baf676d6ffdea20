package dev.pghaadvisor.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.HostEntry;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.Site;
import dev.pghaadvisor.plan.inventory.StandbyHosts;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.network.Endpoint;
import dev.pghaadvisor.plan.network.InterfaceName;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.network.SiteName;
import dev.pghaadvisor.plan.network.SshAddress;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.network.Urls;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.plan.settings.HaproxyTimers;
import dev.pghaadvisor.plan.settings.KeepalivedTimers;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.settings.Watchdog;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Settings;
import org.jspecify.annotations.Nullable;

/**
 * Complete description of a cluster, and the source of all files, forecasts and reports.
 * The constructor checks all {@linkplain Invariants invariants}.
 *
 * @param advice the result of evaluating the rules
 * @param shape the nodes, entry point and platform
 * @param inventory the user's hosts and sizes
 * @param hosts the hosts, in inventory order
 * @param patroni Patroni's timers
 * @param keepalived Keepalived's timers, for the hosts that run it
 * @param haproxy HAProxy's check timers, or null in the simple design
 * @param synchronous whether commits wait for standbys
 * @param maximumLagOnFailover the maximum lag, in bytes, at which a replica can still be
 * promoted
 * @param postgres PostgreSQL's settings
 * @param flows the port matrix
 * @param parts all known parts, ordered from client to database. A {@linkplain #sketch
 * sketch} has none
 * @param secondSite the other site or server, or null unless the bundle has its files
 */
public record ClusterPlan(Advice advice, Shape shape, Inventory inventory, List<Host> hosts, PatroniTimers patroni,
		KeepalivedTimers keepalived, @Nullable HaproxyTimers haproxy, Synchronous synchronous,
		long maximumLagOnFailover, PostgresSettings postgres, List<Flow> flows, List<Part> parts,
		@Nullable Site secondSite) {

	/**
	 * The lag limit in bytes. The maximum is the largest integer that JSON can represent
	 * exactly.
	 */
	public static final Choice.Ruled<Long> MAXIMUM_LAG_ON_FAILOVER = new Choice.Ruled<>("maximum-lag-on-failover",
			Values.bytes(0, 1L << 53));

	/**
	 * @throws BrokenInvariantException if any invariants are violated. The message lists
	 * all violations
	 */
	public ClusterPlan(Advice advice, Shape shape, Inventory inventory, List<Host> hosts, PatroniTimers patroni,
			KeepalivedTimers keepalived, @Nullable HaproxyTimers haproxy, Synchronous synchronous,
			long maximumLagOnFailover, PostgresSettings postgres, List<Flow> flows, List<Part> parts,
			@Nullable Site secondSite) {
		this.advice = advice;
		this.shape = shape;
		this.inventory = inventory;
		this.hosts = List.copyOf(hosts);
		this.patroni = patroni;
		this.keepalived = keepalived;
		this.haproxy = haproxy;
		this.synchronous = synchronous;
		this.maximumLagOnFailover = maximumLagOnFailover;
		this.postgres = postgres;
		this.flows = List.copyOf(flows);
		this.parts = List.copyOf(parts);
		this.secondSite = secondSite;
		if (!parts.isEmpty()) {
			Invariants.check(this);
		}
	}

	/**
	 * A plan that can be forecast and judged, but has no tuning and no ports, and might
	 * break an invariant.
	 */
	public static ClusterPlan sketch(Advice advice, Shape shape, Inventory inventory) {
		return of(advice, shape, inventory, List.of());
	}

	/** Plans a cluster of any shape, with the advice's settings. */
	public static ClusterPlan of(Advice ruled, Shape shape, Inventory inventory, List<Part> parts) {
		if (inventory.hosts().size() != shape.nodes().hosts()) {
			throw new IllegalArgumentException("The inventory has " + inventory.hosts().size() + " hosts, but "
					+ shape.size() + " needs " + shape.nodes().hosts());
		}
		Advice advice = FailoverLimits.fit(ruled, shape, inventory);
		Settings settings = advice.settings();
		List<Part> present = parts.stream().filter((part) -> part.isIn(shape, settings)).toList();
		PatroniTimers patroni = PatroniTimers.of(settings);
		return new ClusterPlan(advice, shape, inventory, hosts(shape, inventory), patroni,
				KeepalivedTimers.of(shape.design(), patroni),
				(shape.design() == Design.FULL) ? HaproxyTimers.of(patroni) : null, Synchronous.of(settings),
				settings.value(MAXIMUM_LAG_ON_FAILOVER),
				PostgresSettings.layered(present.stream()
					.flatMap((part) -> part.settings(advice, shape, inventory)
						.stream()
						.map((setting) -> setting.from(part.layer())))
					.toList()),
				present.stream().flatMap((part) -> part.flows(shape).stream()).toList(), parts,
				OtherSite.find(settings, shape, inventory));
	}

	static List<Host> hosts(Shape shape, Inventory inventory) {
		List<Host> hosts = new ArrayList<>();
		for (HostEntry entry : inventory.hosts()) {
			Set<Role> roles = EnumSet.copyOf(shape.roles(hosts.size()));
			if (inventory.keepsBackups(entry)) {
				roles.add(Role.PGBACKREST);
			}
			hosts.add(new Host(entry.name(), entry.address(), roles));
		}
		return hosts;
	}

	/**
	 * Returns the external load balancer, or null if the plan uses another kind of entry
	 * point.
	 * @throws IllegalStateException if the rules choose a load balancer but no provider
	 */
	public @Nullable Balancer balancer() {
		return this.shape.entry().balanced()
				? this.advice.settings()
					.value(Balancer.CHOICE)
					.orElseThrow(() -> new IllegalStateException(
							"The entry point is " + this.shape.entry().id() + ", but the setting 'balancer' is none"))
				: null;
	}

	/** The cluster's hosts, followed by the backup host if it is another machine. */
	public List<Host> allHosts() {
		List<Host> all = new ArrayList<>(this.hosts);
		this.inventory.backupHost()
			.filter((host) -> this.shape.extraBackupHost())
			.ifPresent((host) -> all.add(new Host(host.name(), host.address(), Set.of(Role.PGBACKREST))));
		return all;
	}

	/** The database's stated size, or else the size that the answer stands for. */
	public int databaseGb() {
		return this.inventory.find(InventoryFields.DATABASE_SIZE_GB)
			.orElseGet(() -> this.advice.answers().get(DatabaseSize.CHOICE).gigabytes());
	}

	/** Subnets that clients and health checks come from. */
	public ClientSubnets subnets() {
		return new ClientSubnets(this.inventory, balancer());
	}

	public List<Host> with(Role role) {
		return allHosts().stream().filter((host) -> host.has(role)).toList();
	}

	/**
	 * Returns the host with the given name.
	 * @throws IllegalArgumentException if there is no such host
	 */
	public Host host(String name) {
		return allHosts().stream()
			.filter((host) -> host.name().value().equals(name))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("No host " + Shown.of(name)));
	}

	/**
	 * The reporting replica, which the shape must have. By default, it is the last
	 * database host.
	 */
	public Host reportingHost() {
		return this.inventory.find(InventoryFields.REPORTING_HOST)
			.map((name) -> host(name.value()))
			.orElseGet(() -> with(Role.POSTGRESQL).get(this.shape.nodes().databases() - 1));
	}

	/** The interface that carries the virtual IP on a host. */
	public InterfaceName networkInterface(Host host) {
		return Objects.requireNonNullElse(this.inventory.host(host.name()).networkInterface(),
				this.inventory.networkInterface());
	}

	/**
	 * Returns the host's site. The result is null unless the cluster spans multiple
	 * sites.
	 */
	public @Nullable SiteName site(Host host) {
		return this.inventory.host(host.name()).site();
	}

	/**
	 * Returns the host's SSH address, or null if it is the same as the host's cluster
	 * address.
	 */
	public @Nullable SshAddress sshAddress(Host host) {
		return this.inventory.host(host.name()).sshAddress();
	}

	/** Endpoint for writes. */
	public Endpoint write() {
		return this.shape.addOns().pooled() ? endpoint((this.haproxy == null) ? Ports.PGBOUNCER : Ports.HAPROXY_POOLED)
				: unpooled();
	}

	/** Endpoint for writes that bypass the pooler. */
	public Endpoint unpooled() {
		return endpoint((this.haproxy == null) ? Ports.POSTGRESQL : Ports.HAPROXY_WRITE);
	}

	/**
	 * Maps HAProxy's ports to the ports that the VIP had for the same purpose in the
	 * simple design.
	 */
	public Map<Integer, Integer> formerPorts() {
		return !this.inventory.wasSimple() ? Map.of()
				: this.shape.addOns().pooled()
						? Map.of(Ports.HAPROXY_WRITE, Ports.POSTGRESQL, Ports.HAPROXY_POOLED, Ports.PGBOUNCER)
						: Map.of(Ports.HAPROXY_WRITE, Ports.POSTGRESQL);
	}

	/** Endpoint for reads from replicas, or null in the simple design. */
	public @Nullable Endpoint read() {
		return (this.haproxy == null) ? null : endpoint(Ports.HAPROXY_READ);
	}

	private Endpoint endpoint(int port) {
		if (this.shape.entry() == ClientAccess.KEEPALIVED) {
			return new Endpoint(List.of(this.inventory.vip().address()), port);
		}
		Role front = (this.haproxy == null) ? Role.POSTGRESQL : Role.HAPROXY;
		return new Endpoint(with(front).stream().map(Host::address).toList(), port);
	}

	/** The encryption mode for internal and application connections. */
	public Transport transport() {
		return this.advice.settings().value(Transport.CHOICE);
	}

	/** The watchdog that resets the leader's host if Patroni hangs. */
	public Watchdog watchdog() {
		return this.advice.settings().value(Watchdog.CHOICE);
	}

	/**
	 * Returns whether this is the first of two servers, and a person promotes the second.
	 */
	public boolean hasStandbyServer() {
		return this.advice.settings().value(Standby.CHOICE) == Standby.SERVER && OtherSite.of(this).isPresent();
	}

	/** The user's own settings that let PostgreSQL confirm a commit before it is safe. */
	public List<String> unsafeSettings() {
		return FailoverLimits.unsafeSettings(this.inventory, this.synchronous.on());
	}

	public ReadRouting readRouting() {
		return new ReadRouting(this);
	}

	public Urls urls() {
		return new Urls(transport());
	}

	/** The cluster's parts, in startup order. */
	public List<Part> upwards() {
		return this.parts.stream()
			.filter((part) -> part.isIn(this.shape, this.advice.settings()))
			.sorted(Comparator.comparing(Part::phase))
			.toList();
	}

	/**
	 * Returns a host's inbound firewall rules, excluding the rules for loopback and reply
	 * traffic.
	 */
	public List<InboundRule> inbound(Host host) {
		return PortMatrix.inbound(this, host);
	}

	/** Returns the inbound rules of all hosts that don't follow from {@link #flows()}. */
	public List<InboundRule> inboundBeyondFlows() {
		return allHosts().stream().flatMap((host) -> PortMatrix.beyondFlows(this, host).stream()).distinct().toList();
	}

	/** The ports that the firewall closes to every other machine. */
	public Set<Integer> localPorts(Host host) {
		return PortMatrix.local(this, host);
	}

	/** The lines of {@code pg_hba.conf}, where the first match wins. */
	public List<HbaRule> hba() {
		return upwards().stream()
			.flatMap((part) -> part.access(this).stream())
			.map((rule) -> rule.over(transport()))
			.toList();
	}

	/**
	 * HAProxy's session limit per server: PostgreSQL's limit minus reserved sessions.
	 */
	public int sessionsPerServer() {
		return this.postgres.number("max_connections") - Invariants.RESERVED_CONNECTIONS;
	}

	/** The inventory and the cluster's layout, as saved in answers.yaml. */
	public Map<String, Object> record() {
		Map<String, Object> map = new LinkedHashMap<>(Built.of(this.shape).toMap());
		map.putAll(this.inventory.toMap());
		map.put("hosts", hostMaps());
		map.computeIfPresent(InventoryFields.STANDBY_HOSTS.id(),
				(field, lines) -> StandbyHosts.record(this.shape, this.inventory));
		if (this.shape.hasReportingReplica()) {
			// The name keeps the reports on this host when others are added.
			map.put(InventoryFields.REPORTING_HOST.id(), reportingHost().name().value());
		}
		return map;
	}

	/**
	 * Returns the inventory as a map that includes each host's roles. The VIP is null if
	 * the cluster doesn't use one.
	 */
	public Map<String, @Nullable Object> inventoryMap() {
		Map<String, @Nullable Object> map = new LinkedHashMap<>(this.inventory.toMap());
		if (this.shape.entry() != ClientAccess.KEEPALIVED) {
			map.put("vip", null);
		}
		List<Map<String, Object>> entries = hostMaps();
		entries.forEach((entry) -> entry.remove("interface", this.inventory.networkInterface().toString()));
		map.put("hosts", entries);
		return map;
	}

	private List<Map<String, Object>> hostMaps() {
		List<Map<String, Object>> entries = new ArrayList<>();
		for (HostEntry host : this.inventory.hosts()) {
			Map<String, Object> entry = new LinkedHashMap<>(host.toMap());
			entry.put(StatedRoles.FIELD,
					new ArrayList<>(this.hosts.get(entries.size()).roles().stream().map(Role::id).toList()));
			entries.add(entry);
		}
		return entries;
	}

}
