package dev.pghaadvisor.plan.inventory;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.PlainText;
import org.jspecify.annotations.Nullable;

/** Makes a host that runs only etcd the backup host. */
public final class WitnessBackups {

	private WitnessBackups() {
	}

	/**
	 * The position of the listed host that the inventory calls its backup host: by its
	 * roles, or else by the backup host's address, or else by its name.
	 */
	public static Optional<Integer> named(Map<String, ?> json) {
		List<?> hosts = (json.get(InventoryFields.HOSTS.id()) instanceof List<?> list) ? list : List.of();
		InventoryField<?> field = hasAddress(json) ? InventoryFields.BACKUP_HOST_ADDRESS
				: InventoryFields.BACKUP_HOST_NAME;
		String ofHost = Objects.requireNonNull(InventoryFields.OF_BACKUP_HOST.get(field)).id();
		String wanted = text(json.get(field.id()));
		List<Integer> positions = IntStream.range(0, hosts.size()).boxed().toList();
		return positions.stream()
			.filter((index) -> StatedRoles.sharesBackups(hosts.get(index)))
			.findFirst()
			.or(() -> positions.stream()
				.filter((index) -> !wanted.isEmpty() && hosts.get(index) instanceof Map<?, ?> host
						&& wanted.equals(text(host.get(ofHost))))
				.findFirst());
	}

	/** Returns whether the inventory gives the backup host an address. */
	public static boolean hasAddress(Map<String, ?> json) {
		return !text(json.get(InventoryFields.BACKUP_HOST_ADDRESS.id())).isEmpty();
	}

	/** Returns whether the backup host's address is another than this host's. */
	static boolean isElsewhere(Map<String, ?> json, Map<?, ?> host) {
		return hasAddress(json) && !text(json.get(InventoryFields.BACKUP_HOST_ADDRESS.id()))
			.equals(text(host.get(InventoryFields.HOST_ADDRESS.id())));
	}

	/** An address can have a prefix length. */
	private static String text(@Nullable Object value) {
		return PlainText.of(Objects.toString(value, "")).split("/", 2)[0];
	}

	static Map<String, ?> withoutBackupHost(Map<String, ?> json) {
		Map<String, Object> rest = new LinkedHashMap<>(json);
		InventoryFields.OF_BACKUP_HOST.keySet().forEach((field) -> rest.remove(field.id()));
		return rest;
	}

	/** Copies the witness into the backup host's fields, if the shape asks for that. */
	static Inventory place(Shape shape, Map<String, ?> json, Inventory inventory, FieldErrors errors) {
		if (!shape.addOns().backupHost() || inventory.hosts().size() != shape.nodes().hosts()) {
			return inventory;
		}
		List<Integer> fit = shape.nodes().onlyEtcd();
		Optional<Integer> named = named(json);
		if (!shape.backupsOnWitness()) {
			named.filter(fit::contains).ifPresent((index) -> refuse(errors, "backups.two-sites"));
			return inventory;
		}
		named.filter((index) -> !fit.contains(index)).ifPresent((index) -> refuse(errors, "backups.shared-host"));
		HostEntry witness = inventory.hosts().get(named.filter(fit::contains).orElse(fit.getLast()));
		Map<InventoryField<?>, Object> values = new HashMap<>(inventory.values());
		InventoryFields.OF_BACKUP_HOST
			.forEach((field, ofHost) -> values.compute(field, (key, old) -> witness.find(ofHost)));
		return new Inventory(values);
	}

	private static void refuse(FieldErrors errors, String key) {
		errors.add(InventoryFields.BACKUP_HOST_ADDRESS.id(), Message.of(key), Message.of("backups.elsewhere"));
	}

}
