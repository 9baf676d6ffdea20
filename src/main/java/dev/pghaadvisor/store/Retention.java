package dev.pghaadvisor.store;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.annotation.Scheduled;

/** Deletes expired reports. */
class Retention {

	/** Maximum clock difference between the application and the database. */
	static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

	private static final Logger LOG = LoggerFactory.getLogger(Retention.class);

	private final Reports reports;

	private final Duration retention;

	private final InstantSource clock;

	private final InstantSource clockOfStore;

	/**
	 * @param retention how long reports are kept
	 * @param clock this machine's clock
	 * @param clockOfStore the database server's clock
	 */
	Retention(Reports reports, Duration retention, InstantSource clock, InstantSource clockOfStore) {
		this.reports = reports;
		this.retention = retention;
		this.clock = clock;
		this.clockOfStore = clockOfStore;
	}

	/**
	 * Starts after a delay, because an incorrect system time at boot could make every
	 * report look expired.
	 */
	@Scheduled(initialDelayString = "PT1H", fixedDelayString = "PT1H")
	void deleteOldReports() {
		Instant now = this.clock.instant();
		Instant there = this.clockOfStore.instant();
		if (Duration.between(now, there).abs().compareTo(CLOCK_SKEW) > 0) {
			LOG.error(
					"Skipped deleting old reports because the clocks differ: {} on this machine and {} in the database",
					now, there);
			return;
		}
		LOG.info("Deleted {} reports older than {}", this.reports.deleteOlderThan(now.minus(this.retention)),
				this.retention);
	}

}
