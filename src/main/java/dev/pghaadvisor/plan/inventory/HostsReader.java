package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.shape.HostSlot;
import dev.pghaadvisor.questionnaire.InputError;
import org.jspecify.annotations.Nullable;

/** Reads the hosts' names and addresses. {@link StatedRoles} reads their roles. */
final class HostsReader {

	static final FieldType<List<HostEntry>> TYPE = FieldType.dependent(
			Map.of("type", "array", "items", Map.of("$ref", "#/components/schemas/Host")),
			(hosts) -> hosts.stream().map(HostEntry::toMap).toList());

	private HostsReader() {
	}

	static List<HostEntry> examples(InventoryReader reader) {
		return reader.shape().slots().stream().map(HostEntry::example).toList();
	}

	static List<HostEntry> read(InventoryReader reader, InventoryField<List<HostEntry>> field) {
		List<HostSlot> slots = reader.shape().slots();
		if (!reader.isGiven(field)) {
			return examples(reader);
		}
		if (reader.given(field) instanceof InputError unreadable) {
			reader.errors().all().add(unreadable);
			return List.of();
		}
		String valid = reader.shape().single() ? "one host" : slots.size() + " hosts in the order "
				+ String.join(", ", slots.stream().map((slot) -> slot.name().value()).toList());
		if (!(reader.given(field) instanceof List<?> given)) {
			reader.errors().add(field.id(), "The hosts must be a list", valid);
			return List.of();
		}
		if (given.size() != slots.size()) {
			reader.errors().add(field.id(), wrongNumber(reader, given.size()), valid);
		}
		List<HostEntry> hosts = new ArrayList<>();
		for (int index = 0; index < Math.min(given.size(), slots.size()); index++) {
			hosts.add(read(reader, index, given.get(index), slots.get(index)));
		}
		return hosts;
	}

	private static String wrongNumber(InventoryReader reader, int given) {
		if (reader.shape().single()) {
			return "Your answers allow one database host in this list, not " + given
					+ ". A standby server has its own field";
		}
		String numbers = reader.shape().slots().size() + " hosts, not " + given;
		if (reader.isBuilt()) {
			return "The running cluster has " + numbers
					+ ". To add or remove hosts, give every host its roles. For a new cluster, omit the design, size and entry fields";
		}
		return "Your answers require " + numbers + ((given < 3)
				? ". A safe leader election needs at least three hosts. For fewer, change your answer on the number of hosts"
				: "");
	}

	private static HostEntry read(InventoryReader reader, int index, @Nullable Object given, HostSlot slot) {
		String field = "hosts[" + index + "]";
		if (!(given instanceof Map<?, ?> host)) {
			reader.errors().add(field, "A host must be an object with a name and an address", "name, address");
			return HostEntry.example(slot);
		}

		return reader.readHost(index, host, slot);
	}

}
