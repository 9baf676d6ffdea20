package dev.pghaadvisor.store;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import org.springframework.dao.DataAccessResourceFailureException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests for {@link Capacity}. */
class CapacityTests {

	private final AtomicLong kept = new AtomicLong(8);

	private final AtomicLong counts = new AtomicLong();

	private final Capacity capacity = new Capacity(10, () -> {
		this.counts.incrementAndGet();
		return this.kept.get();
	});

	@Test
	void grantsOnlyTheRemainingCapacity() {
		this.capacity.take();
		this.capacity.take();
		assertThatExceptionOfType(StoreFullException.class).isThrownBy(this.capacity::take)
			.withMessageContaining("10 reports");
	}

	@Test
	void recountingPicksUpChangesFromOtherInstances() {
		this.kept.set(10);
		this.capacity.count();
		assertThatExceptionOfType(StoreFullException.class).isThrownBy(this.capacity::take);
		this.kept.set(9);
		this.capacity.count();
		this.capacity.take();
	}

	@Test
	void keepsTheCountIfTheStoreIsUnavailable() {
		AtomicBoolean away = new AtomicBoolean();
		Capacity capacity = new Capacity(9, () -> {
			if (away.get()) {
				throw new DataAccessResourceFailureException("away");
			}
			return 8;
		});
		capacity.take();
		away.set(true);
		capacity.count();
		assertThatExceptionOfType(StoreFullException.class).isThrownBy(capacity::take);
	}

	@Test
	void releasesAnUnusedReservation() {
		this.capacity.take();
		this.capacity.take();
		this.capacity.release();
		this.capacity.take();
		assertThatExceptionOfType(StoreFullException.class).isThrownBy(this.capacity::take);
	}

	@Test
	void storingDoesNotTriggerACount() {
		this.capacity.take();
		this.capacity.take();
		assertThat(this.counts).hasValue(1);
	}

	@Test
	void rejectsACapacityOfZero() {
		assertThatIllegalArgumentException().isThrownBy(() -> new Capacity(0, this.kept::get))
			.withMessageContaining("advisor.reports.most");
	}

	@Test
	void metricsDoNotQueryTheStore() {
		SimpleMeterRegistry registry = new SimpleMeterRegistry();
		this.capacity.bindTo(registry);
		assertThat(registry.get("advisor.reports.free").gauge().value()).isEqualTo(2);
		this.capacity.take();
		assertThat(registry.get("advisor.reports.free").gauge().value()).isEqualTo(1);
		assertThat(this.counts).hasValue(1);
	}

}
