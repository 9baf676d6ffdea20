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
import org.jspecify.annotations.Nullable;

/**
 * Names, addresses and sizes, which only the user knows.
 *
 * @param values by {@linkplain InventoryFields#ofCluster() field}
 */
public record Inventory(Map<InventoryField<?>, Object> values) {

	/** The name of a cluster until the user gives it one. */
	public static final ClusterName EXAMPLE_NAME = new ClusterName("main");

	/** The VRRP router id that tutorials use, and so the most likely to be taken. */
	private static final int COPIED_EVERYWHERE = 51;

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
		return parse(shape, Map.of());
	}

	/**
	 * Reads the API's JSON. Omitted fields keep their example values.
	 * @param shape determines the number of hosts
	 * @param json maps, lists, strings and numbers from a JSON parser
	 * @throws InvalidInventoryException listing every error
	 */
	public static Inventory parse(Shape shape, Map<String, ?> json) {
		return InventoryReader.read(shape, json);
	}

	/** The default VRRP id, derived from the address's last octet. */
	static int routerIdFor(Vip vip) {
		int octet = vip.address().lastOctet();
		return (octet == 0 || octet == COPIED_EVERYWHERE) ? octet + 1 : octet;
	}

	/**
	 * Value of a field.
	 * @throws NullPointerException if inventories of this shape don't have it
	 */
	public <T> T get(InventoryField<T> field) {
		return Objects.requireNonNull(field.in(this.values), field::id);
	}

	/** The value of a field that can be empty. */
	public <T> Optional<T> find(InventoryField<T> field) {
		return Optional.ofNullable(field.in(this.values));
	}

	public ClusterName cluster() {
		return get(InventoryFields.CLUSTER);
	}

	/** The virtual IP with the prefix of its subnet. */
	public Vip vip() {
		return get(InventoryFields.VIP);
	}

	/** Default interface for the virtual IP. */
	public InterfaceName networkInterface() {
		return get(InventoryFields.INTERFACE);
	}

	/** The VRRP router id, from 1 to 255 and unique in the network segment. */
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
		return get(InventoryFields.DATABASE_ROLES);
	}

	/** The hosts in the order of {@link Shape#slots()}. */
	public List<HostEntry> hosts() {
		return get(InventoryFields.HOSTS);
	}

	/** The backup host, which is not one of the cluster's {@link #hosts()}. */
	public Optional<HostEntry> backupHost() {
		Map<InventoryField<?>, Object> host = new HashMap<>();
		Map.of(InventoryFields.BACKUP_HOST_NAME, InventoryFields.HOST_NAME, InventoryFields.BACKUP_HOST_ADDRESS,
				InventoryFields.HOST_ADDRESS, InventoryFields.BACKUP_HOST_SSH, InventoryFields.HOST_SSH_ADDRESS)
			.forEach((field, ofHost) -> find(field).ifPresent((value) -> host.put(ofHost, value)));
		return host.isEmpty() ? Optional.empty() : Optional.of(new HostEntry(host));
	}

	/** Finds a host of the cluster, or the backup host. */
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

	/** Disk space for WAL on each database host in GiB. */
	public int walDiskGb() {
		return get(InventoryFields.WAL_DISK_GB);
	}

	/** Bandwidth between the database hosts in Mbit/s. */
	public int databaseLinkMbit() {
		return get(InventoryFields.DATABASE_LINK_MBIT);
	}

	/** Probes of the load balancer in front, or null if there is none. */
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

	/** Whether all hosts are still examples. */
	public boolean isExample() {
		return !HostEntry.anyReal(hosts());
	}

	/**
	 * The JSON that {@link #parse} reads. Omits the example VIP if the hosts are real.
	 */
	public Map<String, Object> toMap() {
		Map<String, Object> map = InventoryField.toMap(InventoryFields.ofCluster(), this.values);
		if (vip().equals(InventoryFields.EXAMPLE_VIP) && !isExample()) {
			map.remove(InventoryFields.VIP.id());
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
			if (field.isHarmless()) {
				shared.put(field, value);
			}
		});
		return new Inventory(shared);
	}

}
