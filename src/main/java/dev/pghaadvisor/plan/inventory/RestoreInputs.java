package dev.pghaadvisor.plan.inventory;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The typed values that decide how long a restore takes, which a search needs before the
 * inventory can be read.
 */
public record RestoreInputs(Optional<Integer> gigabytes, Optional<Integer> linkMbit) {

	public static RestoreInputs in(InventoryRequest inventory) {
		return new RestoreInputs(StatedSize.in(inventory), StatedSize.backupLinkIn(inventory));
	}

	public Inventory onto(Inventory example) {
		if (this.gigabytes.isEmpty() && this.linkMbit.isEmpty()) {
			return example;
		}
		Map<InventoryField<?>, Object> values = new HashMap<>(example.values());
		this.gigabytes.ifPresent((size) -> values.put(InventoryFields.DATABASE_SIZE_GB, size));
		// A cluster without backups has no such link.
		this.linkMbit.ifPresent((link) -> values.replace(InventoryFields.BACKUP_LINK_MBIT, link));
		return new Inventory(values);
	}

}
