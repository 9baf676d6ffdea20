package dev.pghaadvisor.plan.inventory;

import java.util.Map;

/**
 * The size of a database host.
 *
 * @param memoryGb RAM in GiB
 * @param cores processor cores
 * @param walDiskGb disk space for WAL in GiB
 */
public record Hardware(int memoryGb, int cores, int walDiskGb) {

	public Hardware {
		if (memoryGb < 1 || cores < 1 || walDiskGb < 1) {
			throw new IllegalArgumentException("A host needs RAM, a core and space for WAL");
		}
	}

	public static Hardware of(Inventory inventory) {
		return new Hardware(inventory.databaseMemoryGb(), inventory.databaseCores(), inventory.walDiskGb());
	}

	/** Returns whether this host is at least as large as the other in every respect. */
	public boolean covers(Hardware other) {
		return this.memoryGb >= other.memoryGb && this.cores >= other.cores && this.walDiskGb >= other.walDiskGb;
	}

	/** Fills in the fields that an inventory omits. */
	public InventoryRequest into(InventoryRequest inventory) {
		return inventory.withDefaults(Map.of(InventoryFields.DATABASE_MEMORY_GB.id(), this.memoryGb,
				InventoryFields.DATABASE_CORES.id(), this.cores, InventoryFields.WAL_DISK_GB.id(), this.walDiskGb));
	}

}
