package dev.pghaadvisor.plan.inventory;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.PlainText;

/**
 * A logical replication slot that Patroni creates and copies to the replicas, so that it
 * survives a failover.
 */
public record LogicalSlot(String name, String database, String plugin) {

	private static final Message VALID = Message.of("valid.slot");

	/** The output plugins that come with PostgreSQL. */
	private static final List<String> PLUGINS = List.of("pgoutput", "test_decoding");

	public LogicalSlot {
		if (!name.matches("[a-z_][a-z0-9_]{0,62}")) {
			throw new FieldLines.Refusal(Message.of("field.slots.name", Shown.of(name)), Message.of("valid.slot-name"));
		}
		if (!PLUGINS.contains(plugin)) {
			throw new FieldLines.Refusal(Message.of("field.slots.plugin", Shown.of(plugin)),
					Message.of("valid.one-of", String.join(", ", PLUGINS)));
		}
	}

	static List<LogicalSlot> read(InventoryReader reader, InventoryField<List<LogicalSlot>> field) {
		Set<String> databases = new LinkedHashSet<>(List.of(reader.get(InventoryFields.DATABASE).value()));
		reader.get(InventoryFields.DATABASE_ROLES).forEach((role) -> databases.addAll(role.databases()));
		reader.get(InventoryFields.IMPORTED_ROLES).forEach((role) -> databases.addAll(role.databases()));
		Set<String> taken = reader.get(InventoryFields.HOSTS)
			.stream()
			.map((host) -> host.name().slot())
			.collect(Collectors.toCollection(HashSet::new));
		return FieldLines.read(reader, field, 16, VALID, (line) -> {
			List<String> words = Typed.list(line).stream().map(PlainText::of).toList();
			if (words.isEmpty() || words.size() > 3) {
				throw new InvalidInputException(Message.of("field.slots.words"));
			}
			LogicalSlot slot = new LogicalSlot(words.get(0),
					(words.size() > 1) ? words.get(1) : databases.iterator().next(),
					(words.size() > 2) ? words.get(2) : PLUGINS.get(0));
			if (!databases.contains(slot.database)) {
				throw new FieldLines.Refusal(Message.of("field.slots.no-database", Shown.of(slot.database)),
						Message.of("valid.one-of", String.join(", ", databases)));
			}
			if (!taken.add(slot.name)) {
				throw new FieldLines.Refusal(Message.of("field.slots.taken", slot.name),
						Message.of("valid.unique-name"));
			}
			return slot;
		});
	}

	@Override
	public String toString() {
		return this.name + " " + this.database + " " + this.plugin;
	}

}
