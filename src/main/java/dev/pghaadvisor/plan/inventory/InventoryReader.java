package dev.pghaadvisor.plan.inventory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.Vip;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.HostSlot;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.yaml.PlainText;
import org.jspecify.annotations.Nullable;

/**
 * Reads cluster-wide or per-host inventory fields from JSON. Fields are read on demand,
 * so they can depend on each other in any order.
 */
final class InventoryReader {

	private final Shape shape;

	private final AskedCluster cluster;

	/** The prefix for field names in error messages. */
	private final String prefix;

	private final Map<?, ?> json;

	/**
	 * Example values for the current host, or empty when reading cluster-wide fields.
	 */
	private final Map<InventoryField<?>, Object> examples;

	private final Map<InventoryField<?>, Object> values = new HashMap<>();

	private final FieldErrors errors;

	private final HostSubnets subnets;

	private InventoryReader(Shape shape, AskedCluster cluster, String prefix, Map<?, ?> json,
			Map<InventoryField<?>, Object> examples, FieldErrors errors, HostSubnets subnets) {
		this.shape = shape;
		this.cluster = cluster;
		this.prefix = prefix;
		this.json = json;
		this.examples = examples;
		this.errors = errors;
		this.subnets = subnets;
	}

	static Inventory read(Shape shape, AskedCluster cluster, Map<String, ?> json) {
		InventoryReader reader = new InventoryReader(shape, cluster, "",
				shape.backupsOnWitness() ? WitnessBackups.withoutBackupHost(json) : json, Map.of(), new FieldErrors(),
				new HostSubnets());
		reader.rejectUnknown(InventoryFields.ofCluster(), Built.FIELDS);
		Inventory inventory = WitnessBackups.place(shape, json,
				new Inventory(reader.readAll(InventoryFields.ofCluster())), reader.errors);
		// Invalid fields have been reset to their example values, so these checks skip
		// them.
		new InventoryChecks(shape, reader.subnets, reader.errors.all()).check(inventory);
		new AddOnChecks(shape, inventory, cluster.isRecorded(), reader.errors.all()).check();
		if (reader.errors.all().isEmpty()) {
			SecondSite.check(shape, inventory, reader.subnets, reader.errors);
		}
		if (!reader.errors.all().isEmpty()) {
			throw new InvalidInventoryException(reader.errors.all());
		}
		return inventory;
	}

	/** The subnets of a valid inventory's hosts, with the prefixes that were typed. */
	static List<Cidr> hostSubnets(Shape shape, Map<String, ?> json) {
		InventoryReader reader = new InventoryReader(shape, AskedCluster.RECOMMENDED, "", json, Map.of(),
				new FieldErrors(), new HostSubnets());
		return reader.subnetsOf(reader.get(InventoryFields.HOSTS));
	}

	/** Reads the host at the given position. */
	HostEntry readHost(int index, Map<?, ?> host, HostSlot slot) {
		InventoryReader reader = new InventoryReader(this.shape, this.cluster, "hosts[" + index + "].", host,
				HostEntry.example(slot).values(), this.errors, this.subnets);
		reader.rejectUnknown(InventoryFields.ofHost(), List.of(StatedRoles.FIELD));
		return new HostEntry(reader.readAll(InventoryFields.ofHost()));
	}

	/**
	 * Reads a host that is one line of a field.
	 * @throws FieldLines.Refusal with the first error
	 */
	HostEntry readListedHost(Map<String, Object> host) {
		FieldErrors own = new FieldErrors();
		HostEntry entry = readWithoutExamples("", host, own);
		if (!own.all().isEmpty()) {
			InputError error = own.all().get(0);
			throw new FieldLines.Refusal(error.reason(), error.expected().get(0));
		}
		return entry;
	}

	/** Reads a host of the second site, whose errors start with the prefix. */
	HostEntry readRow(String prefix, Map<?, ?> host) {
		return readWithoutExamples(prefix, host, this.errors);
	}

	private HostEntry readWithoutExamples(String prefix, Map<?, ?> host, FieldErrors errors) {
		return new HostEntry(new InventoryReader(this.shape, this.cluster, prefix, host, Map.of(), errors, this.subnets)
			.readAll(InventoryFields.ofHost()));
	}

	private void rejectUnknown(List<InventoryField<?>> fields, List<String> others) {
		this.errors.rejectUnknown(this.prefix, this.json,
				Stream.concat(fields.stream().map(InventoryField::id), others.stream()).toList());
	}

	private Map<InventoryField<?>, Object> readAll(List<InventoryField<?>> fields) {
		fields.forEach(this::find);
		return this.values;
	}

	/**
	 * Returns a field's value, reading it first if necessary.
	 * @throws NullPointerException if an optional field is missing
	 */
	<T> T get(InventoryField<T> field) {
		return Objects.requireNonNull(find(field));
	}

	private <T> @Nullable T find(InventoryField<T> field) {
		if (!this.values.containsKey(field)) {
			T value = field.read(this);
			if (value != null) {
				this.values.put(field, value);
			}
		}
		return field.in(this.values);
	}

	/** Parses a field's value, or returns the example value if the field is omitted. */
	<T> @Nullable T read(InventoryField<T> field) {
		return isGiven(field)
				? field.type().reader().read(this.errors, this.prefix + field.id(), given(field), example(field))
				: example(field);
	}

	/** Reads a list and drops duplicates. */
	<T> @Nullable List<T> readDistinct(InventoryField<List<T>> field) {
		List<T> entries = read(field);
		return (entries != null) ? entries.stream().distinct().toList() : null;
	}

	private <T> @Nullable T example(InventoryField<T> field) {
		T example = field.in(this.examples);
		return (example != null) ? example : field.byDefault(this);
	}

	boolean hasExample(InventoryField<?> field) {
		return this.examples.containsKey(field);
	}

	boolean isGiven(InventoryField<?> field) {
		return this.json.containsKey(field.id())
				&& !(field.isDerived() && given(field) instanceof String text && PlainText.of(text).isEmpty());
	}

	@Nullable Object given(InventoryField<?> field) {
		return this.json.get(field.id());
	}

	Shape shape() {
		return this.shape;
	}

	boolean isBalanced() {
		return this.shape.entry().balanced();
	}

	/** Returns whether the inventory describes a running cluster. */
	boolean isBuilt() {
		return this.cluster.isRecorded();
	}

	FieldErrors errors() {
		return this.errors;
	}

	/**
	 * By default, the virtual IP has the same prefix length as the hosts in its subnet.
	 */
	Vip readVip(InventoryField<Vip> field) {
		get(InventoryFields.HOSTS);
		Object given = given(field);
		if (!isGiven(field) || (given == null && this.shape.entry() != ClientAccess.KEEPALIVED)) {
			return InventoryFields.EXAMPLE_VIP;
		}
		Vip vip = this.errors.text(field.id(), given, this.subnets::vip, Vip.VALID, null, null);
		return (vip != null) ? vip : InventoryFields.EXAMPLE_VIP;
	}

	@Nullable Vip readStandbyVip(InventoryField<Vip> field) {
		get(InventoryFields.STANDBY_HOSTS);
		return isGiven(field) ? this.errors.text(field.id(), given(field), this.subnets::vip, Vip.VALID, null, null)
				: null;
	}

	/** The application subnets default to the hosts' subnets. */
	@Nullable List<Cidr> readApplicationCidrs(InventoryField<List<Cidr>> field) {
		List<Cidr> cidrs = read(field);
		List<HostEntry> hosts = get(InventoryFields.HOSTS);
		return (HostEntry.anyReal(hosts) && List.of(InventoryFields.EXAMPLE_NETWORK).equals(cidrs)) ? subnetsOf(hosts)
				: cidrs;
	}

	/** Monitoring is suggested, so it must work without another value. */
	@Nullable List<Cidr> readMonitoringCidrs(InventoryField<List<Cidr>> field) {
		List<HostEntry> hosts = get(InventoryFields.HOSTS);
		return (HostEntry.anyReal(hosts) && !isGiven(field)) ? subnetsOf(hosts) : read(field);
	}

	private List<Cidr> subnetsOf(List<HostEntry> hosts) {
		return this.subnets.of(Stream
			.concat(hosts.stream(),
					StandbyHosts.withRoles(this.shape, get(InventoryFields.STANDBY_HOSTS))
						.stream()
						.filter((host) -> !SecondSite.isBackup(host)))
			.map(HostEntry::address)
			.toList(), (this.shape.entry() == ClientAccess.KEEPALIVED) ? get(InventoryFields.VIP) : null);
	}

	List<DatabaseRole> readDatabaseRoles(InventoryField<List<DatabaseRole>> field) {
		return isGiven(field) ? new DatabaseRolesReader(get(InventoryFields.DATABASE),
				get(InventoryFields.APPLICATION_USER), this.errors.all())
			.read(given(field)) : List.of();
	}

	@Nullable Ipv4Address readHostAddress(InventoryField<Ipv4Address> field) {
		return isGiven(field) ? this.errors.text(this.prefix + field.id(), given(field), this.subnets::host,
				Ipv4Address.VALID, null, example(field)) : example(field);
	}

}
