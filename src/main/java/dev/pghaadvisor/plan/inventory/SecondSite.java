package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.network.HostName;
import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.plan.network.Vip;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.questionnaire.Typed;

/**
 * Reads the hosts of a second site or server. They have the roles of the first site's
 * hosts, in the same order.
 */
final class SecondSite {

	/** The optional words of a line, such as {@code sshPort=2222}. */
	private static final List<InventoryField<?>> OPTIONS = List.of(InventoryFields.HOST_SSH_ADDRESS,
			InventoryFields.HOST_SSH_PORT, InventoryFields.HOST_SSH_USER, InventoryFields.HOST_INTERFACE);

	private static final String VALID = "a name and an address, such as pg4 198.51.100.11";

	/** Example hosts are this far from those of the first site. */
	private static final int EXAMPLE_OFFSET = 128;

	/** Marks the inventory of the second site. Users can't enter this field. */
	private static final InventoryField<Boolean> SECOND = new InventoryField<>("second",
			FieldType.dependent(Map.of(), (value) -> value), (reader) -> null);

	/**
	 * Marks the anonymised copy of an inventory without standby hosts, which gets no
	 * example ones either.
	 */
	static final InventoryField<Boolean> UNKNOWN = new InventoryField<>("standbyUnknown",
			FieldType.dependent(Map.of(), (value) -> value), (reader) -> null);

	private SecondSite() {
	}

	static List<HostEntry> read(InventoryReader reader, InventoryField<List<HostEntry>> field) {
		List<HostEntry> hosts = FieldLines.read(reader, field, 64, VALID, (line) -> host(reader, line));
		List<String> first = new ArrayList<>(
				reader.get(InventoryFields.HOSTS).stream().map((host) -> host.name().value()).toList());
		if (reader.shape().addOns().backupHost()) {
			first.add(reader.get(InventoryFields.BACKUP_HOST_NAME).value());
		}
		if (reader.errors().all().stream().anyMatch((error) -> error.field().startsWith(field.id()))) {
			return List.of();
		}
		if (!hosts.isEmpty() && hosts.size() != first.size()) {
			reader.errors()
				.add(field.id(), "The standby needs as many hosts as the first cluster",
						"one line each for the counterparts of " + String.join(", ", first));
			return List.of();
		}
		return hosts;
	}

	private static HostEntry host(InventoryReader reader, String line) {
		List<String> words = new ArrayList<>(Typed.list(line.replaceFirst(" #.*", "")
			.replaceAll(" *= *", "=")
			.replace("ansible_host=", "")
			.replace("ansible_port=", "sshPort=")
			.replace("ansible_user=", "sshUser=")));
		// /etc/hosts has the address first.
		if (words.size() > 1 && Ipv4Address.isOne(words.get(0)) && !Ipv4Address.isOne(words.get(1))) {
			// Its last word is the shortest name.
			words = new ArrayList<>(Stream.concat(Stream.of(
					words.stream().filter((word) -> !word.contains("=")).reduce((one, next) -> next).orElseThrow(),
					words.get(0)), words.stream().filter((word) -> word.contains("=")))
				.toList());
		}
		if (words.size() < 2) {
			throw new IllegalArgumentException(Shown.of(line) + " isn't a name and an address");
		}
		Map<String, Object> json = new HashMap<>(Map.of("name", words.get(0), "address", words.get(1)));
		for (String word : words.subList(2, words.size())) {
			String[] option = word.split("=", 2);
			if (option.length < 2 || OPTIONS.stream().noneMatch((known) -> known.id().equals(option[0]))) {
				throw new FieldLines.Refusal(Shown.of(word) + " isn't an option",
						"sshAddress=, sshPort=, sshUser= or interface= with a value");
			}
			json.put(option[0], option[1]);
		}
		return reader.readListedHost(json);
	}

	/** Writes a host as the line that {@link #read} expects. */
	static String line(HostEntry host) {
		return host.name() + " " + host.address()
				+ OPTIONS.stream()
					.filter((option) -> host.find(option) != null)
					.map((option) -> " " + option.id() + "=" + host.find(option))
					.collect(Collectors.joining());
	}

	static boolean isSecond(Inventory inventory) {
		return inventory.values().containsKey(SECOND);
	}

	/** Returns the other site's inventory, or empty if its hosts are unknown. */
	static Optional<Inventory> other(Shape shape, Inventory inventory) {
		List<HostEntry> given = inventory.get(InventoryFields.STANDBY_HOSTS);
		if (given.isEmpty() && (!inventory.isExample() || inventory.find(UNKNOWN).isPresent())) {
			return Optional.empty();
		}
		List<HostEntry> hosts = given.isEmpty() ? examples(shape) : given;
		Vip vip = inventory.find(InventoryFields.STANDBY_VIP)
			.orElseGet(() -> new Vip(example(InventoryFields.EXAMPLE_VIP.address()),
					InventoryFields.EXAMPLE_VIP.prefix()));
		Map<InventoryField<?>, Object> values = new HashMap<>(inventory.values());
		values.put(InventoryFields.HOSTS, hosts.subList(0, inventory.hosts().size()));
		values.put(InventoryFields.STANDBY_HOSTS, all(inventory));
		values.put(InventoryFields.VIP, vip);
		values.put(InventoryFields.STANDBY_VIP, inventory.vip());
		values.put(InventoryFields.VIRTUAL_ROUTER_ID, Inventory.routerIdFor(vip));
		if (inventory.backupHost().isPresent()) {
			InventoryFields.OF_BACKUP_HOST.forEach(
					(field, ofHost) -> values.compute(field, (key, old) -> hosts.get(hosts.size() - 1).find(ofHost)));
		}
		for (int index = 0; index < inventory.hosts().size(); index++) {
			values.replace(InventoryFields.REPORTING_HOST, inventory.hosts().get(index).name(),
					hosts.get(index).name());
		}
		values.compute(SECOND, (key, old) -> (old != null) ? null : Boolean.TRUE);
		return Optional.of(new Inventory(values));
	}

	private static List<HostEntry> all(Inventory inventory) {
		return Stream.concat(inventory.hosts().stream(), inventory.backupHost().stream()).toList();
	}

	private static List<HostEntry> examples(Shape shape) {
		return all(Inventory.example(shape)).stream()
			.map((host) -> new HostEntry(Map.of(InventoryFields.HOST_NAME, new HostName(host.name() + "-b"),
					InventoryFields.HOST_ADDRESS, example(host.address()))))
			.toList();
	}

	private static Ipv4Address example(Ipv4Address first) {
		return new Ipv4Address("192.0.2." + (first.lastOctet() + EXAMPLE_OFFSET));
	}

	/**
	 * Checks the second site like the first, and against it. The fields must be valid.
	 */
	static void check(Shape shape, Inventory inventory, HostSubnets subnets, FieldErrors errors) {
		List<HostEntry> hosts = inventory.get(InventoryFields.STANDBY_HOSTS);
		if (hosts.isEmpty()) {
			return;
		}
		String vip = InventoryFields.STANDBY_VIP.id();
		Set<String> taken = new HashSet<>();
		if (shape.entry() == ClientAccess.KEEPALIVED) {
			Optional<Vip> second = inventory.find(InventoryFields.STANDBY_VIP);
			taken.add(inventory.vip().address().value());
			if (second.isEmpty() || !taken.add(second.get().address().value())) {
				errors.add(vip, "The standby needs its own virtual IP",
						"an unused address in the standby hosts' subnet");
			}
		}
		// A member with another member's name could confirm synchronous commits in its
		// place.
		all(inventory)
			.forEach((host) -> taken.addAll(List.of(host.name().slot(), host.address().value(), host.sshTarget())));
		for (int index = 0; index < hosts.size(); index++) {
			HostEntry host = hosts.get(index);
			if (!(taken.add(host.name().slot()) && taken.add(host.address().value()) && taken.add(host.sshTarget()))) {
				errors.add(InventoryFields.STANDBY_HOSTS.id() + "[" + index + "]",
						"This name or address is already in use",
						"a name and an address that no other host of either cluster has");
			}
		}
		if (errors.all().isEmpty()) {
			List<InputError> found = new ArrayList<>();
			new InventoryChecks(shape, subnets, found).check(other(shape, inventory).orElseThrow());
			found.forEach((error) -> errors.all()
				.add(new InputError(
						error.field().equals("vip") ? vip
								: error.field().replaceFirst("^hosts(\\[[0-9]+]).*", "standbyHosts$1"),
						error.message(), error.valid())));
		}
	}

}
