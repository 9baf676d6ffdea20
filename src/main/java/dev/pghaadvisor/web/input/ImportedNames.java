package dev.pghaadvisor.web.input;

import java.util.List;
import java.util.Objects;

import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.SqlName;
import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.yaml.PlainText;

import org.springframework.util.MultiValueMap;

/**
 * The playbooks set the application user's password, which would lock out an imported
 * role with the same name. The form of a new cluster therefore leaves such names to the
 * import.
 */
final class ImportedNames {

	private static final String SPARE = "pgha";

	private ImportedNames() {
	}

	/**
	 * Renames the cluster's own user, and with it its database, where the import needs
	 * their names.
	 * @param defaults has the names for empty fields
	 */
	static void makeRoom(MultiValueMap<String, String> fields, Inventory defaults) {
		List<List<String>> roles = Objects.toString(fields.getFirst(InventoryFields.IMPORTED_ROLES.id()), "")
			.lines()
			.map(PlainText::of)
			.map(Typed::list)
			.filter((words) -> !words.isEmpty())
			.toList();
		String user = name(InventoryFields.APPLICATION_USER, fields, defaults);
		if (roles.stream().anyMatch((words) -> words.get(0).equals(user))) {
			fields.set(InventoryFields.APPLICATION_USER.id(), SPARE);
			String database = name(InventoryFields.DATABASE, fields, defaults);
			if (roles.stream().anyMatch((words) -> words.lastIndexOf(database) > 0)) {
				fields.set(InventoryFields.DATABASE.id(), SPARE);
			}
		}
	}

	private static String name(InventoryField<SqlName> field, MultiValueMap<String, String> fields,
			Inventory defaults) {
		return PlainText.of(Objects.toString(fields.getFirst(field.id()), defaults.get(field).value()));
	}

}
