package dev.pghaadvisor.plan.inventory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.DomainName;
import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.InterfaceName;
import dev.pghaadvisor.plan.network.Vip;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.StandbySize;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ConcurrentLruCache;

/**
 * The names, addresses and sizes that the user provides.
 *
 * @param values the values, keyed by {@linkplain InventoryFields#ofCluster() field}
 */
public record Inventory(Map<InventoryField<?>, Object> values) {

	/** The default cluster name. */
	public static final ClusterName EXAMPLE_NAME = new ClusterName("main");

	/**
	 * The VRRP router ID that tutorials use, which makes it the most likely to cause a
	 * conflict.
	 */
	private static final int COPIED_EVERYWHERE = 51;

	/** An example only depends on its shape, and a search needs each one many times. */
	private static final ConcurrentLruCache<Shape, Inventory> EXAMPLES = new ConcurrentLruCache<>(256,
			(shape) -> parse(shape, Map.of()));

	/**
	 * @throws IllegalArgumentException if a number is out of range or a list is empty
	 */
	public Inventory {
		values = Map.copyOf(values);
		for (InventoryField<?> field : values.keySet()) {
			field.check(values);
		}
	}

	/** A valid inventory in the subnet reserved for documentation (RFC 5737). */
	public static Inventory example(Shape shape) {
		return EXAMPLES.get(shape);
	}

	/**
	 * Parses an inventory in the API's JSON format. Omitted fields keep their example
	 * values.
	 * @param shape the cluster shape, which determines the number of hosts
	 * @param json maps, lists, strings and numbers from a JSON parser
	 * @throws InvalidInventoryException if the inventory is invalid. The exception lists
	 * every error
	 */
	public static Inventory parse(Shape shape, Map<String, ?> json) {
		return parse(shape, AskedCluster.RECOMMENDED, json);
	}

	/** A recorded cluster keeps a few values that a new one can't have. */
	public static Inventory parse(Shape shape, AskedCluster cluster, Map<String, ?> json) {
		return InventoryReader.read(shape, cluster, json);
	}

	/** The default VRRP router ID, derived from the VIP's last octet. */
	static int routerIdFor(Vip vip) {
		int octet = vip.address().lastOctet();
		return (octet == 0 || octet == COPIED_EVERYWHERE) ? octet + 1 : octet;
	}

	/**
	 * Returns a field's value.
	 * @throws NullPointerException if the field doesn't exist for this cluster shape
	 */
	public <T> T get(InventoryField<T> field) {
		return Objects.requireNonNull(field.in(this.values), field::id);
	}

	/** Returns the value of an optional field. */
	public <T> Optional<T> find(InventoryField<T> field) {
		return Optional.ofNullable(field.in(this.values));
	}

	public ClusterName cluster() {
		return get(InventoryFields.CLUSTER);
	}

	/** The virtual IP with its prefix length. */
	public Vip vip() {
		return get(InventoryFields.VIP);
	}

	/** Default interface for the virtual IP. */
	public InterfaceName networkInterface() {
		return get(InventoryFields.INTERFACE);
	}

	/** The VRRP router ID (1–255), which must be unique within the network segment. */
	public int virtualRouterId() {
		return get(InventoryFields.VIRTUAL_ROUTER_ID);
	}

	/** Networks from which applications connect. */
	public List<Cidr> applicationCidrs() {
		return get(InventoryFields.APPLICATION_CIDRS);
	}

	/** The application's database. */
	public SqlName database() {
		return get(InventoryFields.DATABASE);
	}

	/** The role that the application logs in as. */
	public SqlName applicationUser() {
		return get(InventoryFields.APPLICATION_USER);
	}

	/** Additional roles and their databases. */
	public List<DatabaseRole> databaseRoles() {
		return get(InventoryFields.DATABASE_ROLES).stream()
			.filter((role) -> !role.name().equals(applicationUser()))
			.toList();
	}

	/** The application user, with the rights that a line in the list of roles adds. */
	public DatabaseRole applicationRole() {
		Optional<DatabaseRole> line = get(InventoryFields.DATABASE_ROLES).stream()
			.filter((role) -> role.name().equals(applicationUser()))
			.findFirst();
		return new DatabaseRole(applicationUser(),
				List.of(new DatabaseRole.Grant(database(), DatabaseRole.Right.OWNER)),
				line.filter(DatabaseRole::maintenance).isPresent(), line.filter(DatabaseRole::createdb).isPresent(),
				List.of());
	}

	public DatabaseLocale locale() {
		return find(InventoryFields.LOCALE).orElse(DatabaseLocale.USUAL);
	}

	/** The hosts in the order of {@link Shape#slots()}. */
	public List<HostEntry> hosts() {
		return get(InventoryFields.HOSTS);
	}

	/**
	 * The backup host. Unless it is the witness, it isn't one of the {@link #hosts()}.
	 */
	public Optional<HostEntry> backupHost() {
		Map<InventoryField<?>, Object> host = new HashMap<>();
		InventoryFields.OF_BACKUP_HOST
			.forEach((field, ofHost) -> find(field).ifPresent((value) -> host.put(ofHost, value)));
		return host.isEmpty() ? Optional.empty() : Optional.of(new HostEntry(host));
	}

	/** Returns whether one of the cluster's hosts is also the backup host. */
	public boolean keepsBackups(HostEntry host) {
		return host.address().equals(InventoryFields.BACKUP_HOST_ADDRESS.in(this.values));
	}

	/** Finds a cluster host or the backup host by name. */
	public HostEntry host(HostName name) {
		return Stream.concat(hosts().stream(), backupHost().stream())
			.filter((host) -> host.name().equals(name))
			.findFirst()
			.orElseThrow();
	}

	/** RAM per database host in GiB. */
	public int databaseMemoryGb() {
		return get(InventoryFields.DATABASE_MEMORY_GB);
	}

	/** Cores per database host. */
	public int databaseCores() {
		return get(InventoryFields.DATABASE_CORES);
	}

	/** Disk space for WAL on each database host, in GiB. */
	public int walDiskGb() {
		return get(InventoryFields.WAL_DISK_GB);
	}

	/** Bandwidth between the database hosts, in Mbit/s. */
	public int databaseLinkMbit() {
		return get(InventoryFields.DATABASE_LINK_MBIT);
	}

	/**
	 * The external load balancer's probe settings, or null if there is no load balancer.
	 */
	public @Nullable Probes probes() {
		return this.values.containsKey(InventoryFields.PROBE_THRESHOLD)
				? new Probes(get(InventoryFields.PROBE_INTERVAL_SECONDS), get(InventoryFields.PROBE_THRESHOLD),
						get(InventoryFields.BALANCER_CIDRS))
				: null;
	}

	/** The cluster's DNS names, which its certificates cover. */
	public List<DomainName> names() {
		return get(InventoryFields.NAMES);
	}

	public List<ImportedRole> importedRoles() {
		return get(InventoryFields.IMPORTED_ROLES);
	}

	/** The settings that the user chose. */
	public List<OwnSetting> ownSettings() {
		return get(InventoryFields.POSTGRESQL_SETTINGS);
	}

	public List<LogicalSlot> logicalSlots() {
		return get(InventoryFields.LOGICAL_SLOTS);
	}

	/**
	 * Returns whether the VIP still serves the ports that it had in the simple design.
	 */
	public boolean wasSimple() {
		return find(InventoryFields.FORMER_DESIGN).isPresent();
	}

	/**
	 * The other site or server, or empty if its hosts are unknown.
	 * @param size its layout if the hosts are examples
	 */
	public Optional<Site> otherSite(Shape shape, StandbySize size) {
		return SecondSite.other(shape, this, size);
	}

	/** The number of database hosts in the larger site. */
	public int mostDatabases(Shape shape) {
		return Math.max(shape.nodes().databases(), SecondSite.databases(shape, this));
	}

	/** Returns whether this is the cluster that starts as the standby. */
	public boolean isSecondSite() {
		return SecondSite.isSecond(this);
	}

	/** Returns whether all hosts still have example addresses. */
	public boolean isExample() {
		return !HostEntry.anyReal(hosts());
	}

	/**
	 * Returns the inventory in the JSON format that {@link #parse} expects. Omits the
	 * example VIP if the hosts have real addresses.
	 */
	public Map<String, Object> toMap() {
		Map<String, Object> map = InventoryField.toMap(InventoryFields.ofCluster(), this.values);
		if (vip().equals(InventoryFields.EXAMPLE_VIP) && !isExample()) {
			map.remove(InventoryFields.VIP.id());
		}
		// The witness's own entry has these values.
		if (hosts().stream().anyMatch(this::keepsBackups)) {
			InventoryFields.OF_BACKUP_HOST.keySet().forEach((field) -> map.remove(field.id()));
		}
		return map;
	}

	/**
	 * Anonymises the inventory: replaces names and addresses with examples and drops
	 * additional roles.
	 */
	public Inventory withExampleAddresses(Shape shape) {
		Map<InventoryField<?>, Object> shared = new HashMap<>(example(shape).values);
		this.values.forEach((field, value) -> {
			if (field.isHarmless() || InterfaceName.AUTO.equals(value)) {
				shared.put(field, value);
			}
		});
		// The copy must get the same verdicts. These settings only take numbers and fixed
		// words.
		shared.put(InventoryFields.POSTGRESQL_SETTINGS,
				ownSettings().stream()
					.filter((own) -> own.name().matches("fsync|synchronous_commit|max_standby_streaming_delay"))
					.toList());
		shared.putAll(SecondSite.anonymised(shape, this));
		return new Inventory(shared);
	}

}
