package dev.pghaadvisor.store;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.core.NestedRuntimeException;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Enforces the configured limit on the number of stored reports. Reports are counted only
 * once a minute, because there can be a million of them. Between counts, this instance
 * increments the total for each report that it stores.
 */
class Capacity implements MeterBinder {

	private final long most;

	private final LongSupplier count;

	private final AtomicLong kept;

	/**
	 * @param most maximum number of reports
	 * @param count a function that counts the stored reports
	 */
	Capacity(long most, LongSupplier count) {
		if (most < 1) {
			throw new IllegalArgumentException("advisor.reports.most must be at least 1, not " + most);
		}
		this.most = most;
		this.count = count;
		this.kept = new AtomicLong(count.getAsLong());
	}

	@Scheduled(initialDelayString = "PT1M", fixedDelayString = "PT1M")
	void count() {
		try {
			this.kept.set(this.count.getAsLong());
		}
		catch (NestedRuntimeException ex) {
			// The store is unavailable. Requests that store a report will show the error.
		}
	}

	/**
	 * Reserves capacity for one report.
	 * @throws StoreFullException if the store is full
	 */
	void take() {
		if (this.kept.getAndUpdate((kept) -> Math.min(kept + 1, this.most)) >= this.most) {
			throw new StoreFullException(this.most);
		}
	}

	/** Releases the reservation for a report that was not stored. */
	void release() {
		this.kept.getAndUpdate((kept) -> Math.max(kept - 1, 0));
	}

	/** Reports the last known count so that monitoring never waits for the database. */
	@Override
	public void bindTo(MeterRegistry registry) {
		Gauge.builder("advisor.reports.free", () -> Math.max(0, this.most - this.kept.get()))
			.description("Remaining report capacity, updated every minute")
			.register(registry);
	}

}
