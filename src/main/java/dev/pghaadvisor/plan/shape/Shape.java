package dev.pghaadvisor.plan.shape;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.SiteName;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Settings;

/**
 * Number of hosts and their roles, known before the user enters any host details.
 *
 * @param nodes the roles of each host
 * @param entry the entry point
 * @param platform the distribution
 * @param placement the location of the hosts
 * @param addOns pooler, backups and monitoring
 */
public record Shape(Topology nodes, ClientAccess entry, Platform platform, Placement placement, AddOns addOns) {

	public Shape {
		// One database host with witnesses has an entry point, because a second will
		// join.
		if ((entry == ClientAccess.DIRECT) ? !nodes.single() : nodes.hosts() == 1) {
			throw new IllegalArgumentException("The entry point " + entry.id() + " does not suit " + nodes.id());
		}
	}

	/**
	 * Creates the shape for a preset.
	 * @throws IllegalArgumentException if the footprint belongs to the other design
	 */
	public Shape(Design design, Footprint footprint, ClientAccess entry, Platform platform, Placement placement,
			AddOns addOns) {
		this(footprint.nodes(), entry, platform, placement, addOns);
		if (design != footprint.design()) {
			throw new IllegalArgumentException(
					"The footprint " + footprint.id() + " does not belong to the design " + design.id());
		}
	}

	/** Creates a single-site shape. */
	public Shape(Design design, Footprint footprint, ClientAccess entry, Platform platform) {
		this(design, footprint, entry, platform, Placement.TOGETHER);
	}

	/** A shape without add-ons. */
	public Shape(Design design, Footprint footprint, ClientAccess entry, Platform platform, Placement placement) {
		this(design, footprint, entry, platform, placement, AddOns.NONE);
	}

	/**
	 * Returns this shape without add-ons, for use as the lookup key for lab recordings.
	 */
	public Shape withoutAddOns() {
		return new Shape(this.nodes, this.entry, this.platform, this.placement, AddOns.NONE);
	}

	/**
	 * Returns the shape selected by the advice's settings.
	 * @throws IllegalArgumentException if the advice is blocked and therefore has no
	 * design
	 */
	public static Shape of(Advice advice) {
		Design design = advice.design();
		if (design == null) {
			throw new IllegalArgumentException("Blocked advice has no shape");
		}
		return of(design, advice.settings());
	}

	/**
	 * Returns the shape for the given design and settings.
	 * @throws IllegalArgumentException if the settings select the other design
	 */
	public static Shape of(Design design, Settings settings) {
		return new Shape(design, settings.value(Footprint.CHOICE), settings.value(ClientAccess.CHOICE),
				Platform.of(settings), settings.value(Placement.CHOICE), AddOns.of(settings));
	}

	/** Identifier of the shape, such as {@code debian-13-simple-3}. */
	public String id() {
		return this.platform.id() + "-" + size()
				+ ((this.entry == ClientAccess.KEEPALIVED || single()) ? "" : "-" + this.entry.id())
				+ ((this.placement == Placement.TOGETHER) ? "" : "-" + this.placement.id()) + this.addOns.suffix();
	}

	/**
	 * Returns an example host for each node.
	 */
	public List<HostSlot> slots() {
		Topology nodes = this.nodes;
		// Four database hosts and a witness pair up, because the witness's site stores no
		// data.
		List<Integer> sites = (this.placement != Placement.THREE_SITES) ? Collections.nCopies(nodes.hosts(), 1)
				: (preset().isPresent() && nodes.databases() == 4) ? List.of(1, 1, 2, 2, 3) : nodes.sites();
		List<HostSlot> slots = new ArrayList<>();
		Map<Role, Integer> counted = new EnumMap<>(Role.class);
		for (Set<Role> roles : nodes.roles()) {
			Role main = roles.contains(Role.POSTGRESQL) ? Role.POSTGRESQL
					: roles.contains(Role.HAPROXY) ? Role.HAPROXY : Role.ETCD;
			int number = counted.merge(main, 1, Integer::sum);
			int site = sites.get(slots.size());
			slots.add(switch (main) {
				case POSTGRESQL -> slot("pg" + number, ((number > 10) ? 100 : 10) + number, site, roles);
				case HAPROXY -> slot("lb" + number, 30 + number, site, roles);
				default -> slot((nodes.hasWitness() ? "witness" : "etcd") + number, 20 + number, site, roles);
			});
		}
		return List.copyOf(slots);
	}

	/** Returns whether this is one server, which can't fail over. */
	public boolean single() {
		return this.entry == ClientAccess.DIRECT;
	}

	public Design design() {
		return this.nodes.design();
	}

	/** The preset that has these nodes, if there is one. */
	public Optional<Footprint> preset() {
		return this.nodes.preset();
	}

	/**
	 * The layout's name in links and answers.yaml.
	 */
	public String size() {
		return this.nodes.id();
	}

	public Shape with(Topology others) {
		return new Shape(others, this.entry, this.platform, this.placement, this.addOns);
	}

	/** The same cluster with other files. Only the playbooks set up monitoring. */
	public Shape with(BundleKind files) {
		Platform other = this.platform.with(files);
		return new Shape(this.nodes, this.entry, other, this.placement, new AddOns(this.addOns.pooler(),
				this.addOns.backups(), this.addOns.monitoring() && other.installed(), this.addOns.reporting()));
	}

	/** Returns whether the cluster uses an etcd that the bundle doesn't install. */
	public boolean hasExistingEtcd() {
		return !this.nodes.has(Role.ETCD);
	}

	/** Returns whether a host that runs only etcd also keeps the backups. */
	public boolean backupsOnWitness() {
		return this.addOns.backups() == AddOns.Backups.WITNESS && !this.nodes.onlyEtcd().isEmpty();
	}

	/** Returns whether the backups need a machine besides the cluster's hosts. */
	public boolean extraBackupHost() {
		return this.addOns.backupHost() && !backupsOnWitness();
	}

	/** Returns whether etcd runs on the database hosts. */
	public boolean etcdOnDatabaseHosts() {
		return nodes().etcdOnDatabaseHosts();
	}

	/**
	 * Returns whether the last database host is reserved for reporting. With only two
	 * database hosts, neither can be reserved for reports.
	 */
	public boolean hasReportingReplica() {
		return this.addOns.reporting() && nodes().databases() > 2;
	}

	/** Number of hosts that can become the leader. */
	public int candidates() {
		return nodes().databases() - (hasReportingReplica() ? 1 : 0);
	}

	/** Total number of services on all hosts. */
	public int services() {
		return this.nodes.roles()
			.stream()
			.flatMap((roles) -> completed(roles).stream())
			.mapToInt((role) -> role.programs().size())
			.sum() + (this.addOns.backupHost() ? 1 : 0);
	}

	/** Returns whether the entry point is on the database hosts. */
	public boolean entryOnDatabaseHosts() {
		return nodes().dedicated(Role.HAPROXY) == 0;
	}

	/** A host's roles, including the programs that accompany them. */
	public Set<Role> roles(int host) {
		return completed(this.nodes.roles().get(host));
	}

	/** Adds the programs that accompany a host's roles. */
	private Set<Role> completed(Set<Role> given) {
		Set<Role> roles = EnumSet.copyOf(given);
		if (this.addOns.pooled() && roles.contains(Role.POSTGRESQL)) {
			roles.add(Role.PGBOUNCER);
		}
		if (this.entry == ClientAccess.KEEPALIVED
				&& roles.contains((design() == Design.FULL) ? Role.HAPROXY : Role.POSTGRESQL)) {
			roles.add(Role.KEEPALIVED);
		}
		return roles;
	}

	/** Creates an example host. */
	private HostSlot slot(String name, int octet, int site, Set<Role> roles) {
		return new HostSlot(new HostName(name), new Ipv4Address("192.0.2." + octet), completed(roles),
				(this.placement == Placement.THREE_SITES) ? new SiteName("site" + site) : null);
	}

	/**
	 * Returns whether pooled clients only wait during a planned switchover. That needs a
	 * pause between transactions, and HAProxy to hold new connections.
	 */
	public boolean holdsClients() {
		return design() == Design.FULL && addOns().pooler() == AddOns.Pooler.TRANSACTION && !single()
				&& this.platform.installed();
	}

	/** The shape of a second site with these nodes. One server needs no entry point. */
	public Shape forStandby(Topology others) {
		return new Shape(others, others.single() ? ClientAccess.DIRECT : this.entry, this.platform,
				others.single() ? Placement.TOGETHER : this.placement, this.addOns);
	}

	public Shape withoutBackups() {
		return new Shape(this.nodes, this.entry, this.platform, this.placement, new AddOns(this.addOns.pooler(),
				AddOns.Backups.NONE, this.addOns.monitoring(), this.addOns.reporting()));
	}

	/**
	 * An extended regular expression for the packages that an ordinary update must leave
	 * alone: the cluster's programs, and PostgreSQL's extensions.
	 */
	public String heldPackages() {
		String database = this.platform.enterpriseLinux()
				? "patroni(-etcd)?|postgresql%1$d(-.*)?|.*_%1$d(-.*)?|etcd".formatted(this.platform.postgresql())
				: "patroni|postgresql-[0-9].*|etcd-server";
		return database + "|timescaledb.*|haproxy|keepalived" + (this.addOns.pooled() ? "|pgbouncer" : "")
				+ (this.addOns.backedUp() ? "|pgbackrest" : "");
	}

}
