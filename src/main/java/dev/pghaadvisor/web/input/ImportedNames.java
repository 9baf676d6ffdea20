package dev.pghaadvisor.web.input;

import java.util.List;

import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryField;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.inventory.SqlName;
import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.yaml.PlainText;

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
	static InventoryRequest makeRoom(InventoryRequest request, Inventory defaults) {
		List<List<String>> roles = request.text(InventoryFields.IMPORTED_ROLES.id())
			.lines()
			.map(PlainText::of)
			.map(Typed::list)
			.filter((words) -> !words.isEmpty())
			.toList();
		String user = name(InventoryFields.APPLICATION_USER, request, defaults);
		if (roles.stream().noneMatch((words) -> words.getFirst().equals(user))) {
			return request;
		}
		String database = name(InventoryFields.DATABASE, request, defaults);
		boolean taken = roles.stream().anyMatch((words) -> words.lastIndexOf(database) > 0);
		return (taken ? request.with(InventoryFields.DATABASE, SPARE) : request).with(InventoryFields.APPLICATION_USER,
				SPARE);
	}

	private static String name(InventoryField<SqlName> field, InventoryRequest request, Inventory defaults) {
		return request.has(field) ? PlainText.of(request.text(field.id())) : defaults.get(field).value();
	}

}
