package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.shape.HostSlot;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;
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
		Message valid = reader.shape().single() ? Message.of("valid.one-host") : Message.of("valid.hosts-in-order",
				slots.size(), String.join(", ", slots.stream().map((slot) -> slot.name().value()).toList()));
		if (!(reader.given(field) instanceof List<?> given)) {
			reader.errors().add(field.id(), Message.of("hosts.no-list"), valid);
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

	private static Message wrongNumber(InventoryReader reader, int given) {
		if (reader.shape().single()) {
			return Message.of("hosts.only-one", given);
		}
		int needed = reader.shape().slots().size();
		if (reader.isBuilt()) {
			return Message.of("hosts.running-number", needed, given);
		}
		return Message.of((given < 3) ? "hosts.too-few" : "hosts.wrong-number", needed, given);
	}

	private static HostEntry read(InventoryReader reader, int index, @Nullable Object given, HostSlot slot) {
		String field = "hosts[" + index + "]";
		if (!(given instanceof Map<?, ?> host)) {
			reader.errors().add(field, Message.of("hosts.no-object"), Message.plain("name, address"));
			return HostEntry.example(slot);
		}

		return reader.readHost(index, host, slot);
	}

}
