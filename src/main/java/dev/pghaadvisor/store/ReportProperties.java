package dev.pghaadvisor.store;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.convert.DurationUnit;

/**
 * Sets how long reports are kept, and where they are copied from.
 *
 * @param retention at least a day; a number without a unit counts days; null: for ever
 * @param moveFrom an embedded store whose reports are imported at startup, as {@code
 * advisor.data} names it; null: none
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
