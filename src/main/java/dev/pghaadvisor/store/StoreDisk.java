package dev.pghaadvisor.store;

import java.io.File;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.util.unit.DataSize;

/**
 * Tells whether the disk of an embedded store is full. H2 still answers queries then, so
 * the database's own health check passes.
 */
public final class StoreDisk implements HealthIndicator {

	/** Storing one report can take this much. */
	private static final DataSize RESERVE = DataSize.ofMegabytes(10);

	private final @Nullable File file;

	/**
	 * @param file the store's file, or null if a database server has the reports
	 */
	StoreDisk(@Nullable File file) {
		this.file = file;
	}

	public boolean isFull() {
		return this.file != null && this.file.exists() && this.file.getUsableSpace() < RESERVE.toBytes();
	}

	@Override
	public Health health() {
		return (isFull() ? Health.down() : Health.up()).build();
	}

}
