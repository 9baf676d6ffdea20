package dev.pghaadvisor.plan.inventory;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import dev.pghaadvisor.plan.settings.ImportMethod;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * A role that an import brings along. The files let it connect, and leave its password
 * and privileges alone.
 */
public record ImportedRole(SqlName name, List<String> databases) {

	private static final Message VALID = Message.of("valid.imported-role");

	public ImportedRole {
		if (databases.isEmpty()) {
			throw new InvalidInputException(Message.of("field.roles.no-database", Shown.of(name.value())));
		}
		databases = List.copyOf(databases);
	}

	/** Returns whether the files can import the user's database. */
	public static boolean isAsked(Settings settings) {
		return settings.value(ImportMethod.CHOICE) != ImportMethod.NONE && Platform.of(settings).installed();
	}

	static List<ImportedRole> read(InventoryReader reader, InventoryField<List<ImportedRole>> field) {
		Set<SqlName> taken = new HashSet<>(Set.of(reader.get(InventoryFields.APPLICATION_USER)));
		reader.get(InventoryFields.DATABASE_ROLES).forEach((role) -> taken.add(role.name()));
		return FieldLines.read(reader, field, 64, VALID, (line) -> {
			List<String> words = Typed.list(line);
			ImportedRole role = new ImportedRole(new SqlName(words.isEmpty() ? "" : words.get(0)),
					words.stream()
						.skip(1)
						.map((word) -> word.equals("postgres") ? word : new SqlName(word).value())
						.distinct()
						.toList());
			if (!taken.add(role.name)) {
				throw new FieldLines.Refusal(Message.of("field.roles.twice", Shown.of(role.name.value())),
						Message.of("valid.each-role-once"));
			}
			return role;
		});
	}

	@Override
	public String toString() {
		return this.name + " " + String.join(" ", this.databases);
	}

}
