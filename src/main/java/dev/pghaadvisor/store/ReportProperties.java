package dev.pghaadvisor.store;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.convert.DurationUnit;

/**
 * Sets how long reports are kept, and where they are copied from.
 *
 * @param retention a period of at least one day (the default unit is days), or null to
 * keep reports forever
 * @param moveFrom path of an H2 store to import at startup, in the format of {@code
 * advisor.data}, or null for no import
 */
@ConfigurationProperties("advisor.reports")
record ReportProperties(@DurationUnit(ChronoUnit.DAYS) @Nullable Duration retention, @Nullable String moveFrom) {

	ReportProperties {
		if (retention != null && retention.toDays() < 1) {
			throw new IllegalArgumentException(
					"advisor.reports.retention must be at least a day, such as 90d, not " + retention);
		}
	}

}
