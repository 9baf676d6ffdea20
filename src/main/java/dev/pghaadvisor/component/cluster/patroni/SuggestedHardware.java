package dev.pghaadvisor.component.cluster.patroni;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

import dev.pghaadvisor.plan.Rebuild;
import dev.pghaadvisor.plan.inventory.Hardware;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.settings.DatabaseSize;
import dev.pghaadvisor.plan.settings.WriteLoad;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;

/**
 * Suggests a host size for a workload. The starting points are estimates. RAM and WAL
 * space then grow until {@link SizeConcerns} has nothing to warn about.
 */
public final class SuggestedHardware {

	/** WAL space is suggested in steps of this many GiB. */
	private static final int DISK_STEP = 25;

	/** The estimate for a database from each size on. No step doubles a figure. */
	private static final NavigableMap<Integer, Hardware> FROM_GB = new TreeMap<>(
			Map.ofEntries(Map.entry(0, new Hardware(4, 2, 25)), Map.entry(51, new Hardware(6, 2, 25)),
					Map.entry(100, new Hardware(8, 2, 25)), Map.entry(150, new Hardware(12, 3, 40)),
					Map.entry(300, new Hardware(12, 4, 50)), Map.entry(501, new Hardware(16, 6, 50)),
					Map.entry(600, new Hardware(24, 8, 75)), Map.entry(700, new Hardware(32, 8, 75)),
					Map.entry(850, new Hardware(48, 12, 100)), Map.entry(1000, new Hardware(64, 16, 100)),
					Map.entry(2000, new Hardware(96, 24, 100)), Map.entry(4000, new Hardware(128, 32, 100)),
					Map.entry(8000, new Hardware(192, 48, 100)), Map.entry(16_000, new Hardware(256, 64, 100))));

	private SuggestedHardware() {
	}

	public static Hardware of(Advice advice, Optional<Integer> databaseGb) {
		DatabaseSize size = advice.answers().get(DatabaseSize.CHOICE);
		WriteLoad load = advice.answers().get(WriteLoad.CHOICE);
		Hardware least = Objects.requireNonNull(FROM_GB.floorEntry(databaseGb.orElse(size.gigabytes()))).getValue();
		int cores = Math.max(least.cores(), (load == WriteLoad.HEAVY) ? 8 : 1);
		// Every layout gets room for etcd, so that a lighter workload never needs more
		// RAM.
		Shape shape = new Shape(Design.SIMPLE, Footprint.SIMPLE_3, ClientAccess.KEEPALIVED, Platform.DEBIAN_13);
		int memory = least.memoryGb();
		Sizes sizes = Sizes.of(advice, shape, least);
		while (sizes.worst() > sizes.memory()) {
			memory = nextSize(memory);
			sizes = Sizes.of(advice, shape, new Hardware(memory, cores, least.walDiskGb()));
		}
		// A slot can use half of the disk, and max_wal_size a quarter.
		Rebuild rebuild = new Rebuild(databaseGb.orElse(size.gigabytes()), InventoryFields.USUAL_LINK_MBIT);
		long wal = Math.max(2 * new Copying(rebuild, 0, load.peak()).needed(), 4 * sizes.wantedWal());
		return new Hardware(memory, cores,
				Math.max(least.walDiskGb(), DISK_STEP * (int) Math.ceil(wal / 1024.0 / DISK_STEP)));
	}

	/** The usual sizes of RAM are 8, 12, 16, 24, 32, 48 and so on. */
	private static int nextSize(int gigabytes) {
		return Math.max(8, gigabytes + Integer.highestOneBit(gigabytes) / 2);
	}

}
