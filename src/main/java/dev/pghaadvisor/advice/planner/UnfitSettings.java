package dev.pghaadvisor.advice.planner;

import java.util.List;

import dev.pghaadvisor.plan.BrokenInvariantException;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.inventory.OwnSetting;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;

/**
 * Explains why the user's own PostgreSQL settings would break the cluster, and which
 * field to change.
 */
final class UnfitSettings {

	private UnfitSettings() {
	}

	static InvalidInventoryException refusal(BrokenInvariantException ex, Inventory inventory) {
		return new InvalidInventoryException(
				ex.violations().stream().map((violation) -> switch (violation.invariant().name()) {
					case "wal-within-its-disk" ->
						error("wal", inventory, "max_wal_size|.*wal_keep_size", inventory.walDiskGb());
					case "memory-within-the-host", "huge-pages-within-the-host" -> error("memory", inventory,
							"shared_buffers|.*_work_mem|max_connections", inventory.databaseMemoryGb());
					case "pools-within-max-connections" -> error("connections", inventory, "max_connections", 0);
					case "senders-and-slots-for-every-member" ->
						error("senders", inventory, "max_wal_senders|max_replication_slots", 0);
					default -> throw ex;
				}).distinct().toList());
	}

	private static InputError error(String key, Inventory inventory, String causes, int size) {
		List<String> all = inventory.ownSettings().stream().map(OwnSetting::name).toList();
		List<String> names = all.stream().filter((name) -> name.matches(causes)).toList();
		return new InputError(InventoryFields.POSTGRESQL_SETTINGS.id(),
				Message.of("unfit." + key, String.join(", ", names.isEmpty() ? all : names), size),
				List.of(Message.of("unfit." + key + ".valid")));
	}

}
