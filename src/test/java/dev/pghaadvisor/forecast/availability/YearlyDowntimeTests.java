package dev.pghaadvisor.forecast.availability;

import java.util.EnumSet;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link YearlyDowntime}. */
class YearlyDowntimeTests {

	@ParameterizedTest
	@CsvSource({ "0, no time, 100", "0.01, about a minute, 99.9998", "24.1, about 25 minutes, 99.995",
			"52.5, about 50 minutes, 99.99", "57, about 55 minutes, 99.989", "212.5, about 3½ hours, 99.96",
			"262, about 4 hours, 99.954", "264, about 4½ hours, 99.948", "525, about 8½ hours, 99.9",
			"1030, about 17 hours, 99.8", "20000, about 14 days, 96", "999999, about 365 days, 0" })
	void tellsTheTimeRoughly(double minutes, String words, String percent) {
		YearlyDowntime year = new YearlyDowntime(minutes);
		assertThat(year.words().english().replace('\u00a0', ' ')).isEqualTo(words);
		assertThat(year.percent()).hasToString(percent);
	}

	@Test
	void neitherTheTimeNorThePercentageCrossesATarget() {
		long before = 0;
		for (double minutes = 0.1; minutes < 10_000; minutes *= 1.001) {
			YearlyDowntime year = new YearlyDowntime(minutes);
			double percent = year.percent().value().doubleValue();
			for (Promise target : EnumSet.complementOf(EnumSet.of(Promise.BEST_EFFORT))) {
				assertThat(List.of(target.allows(year.minutes()), percent >= Double.parseDouble(target.id())))
					.as("%s min and %s", minutes, target)
					.containsOnly(target.allows(minutes));
			}
			assertThat((100 - percent) * YearlyDowntime.YEAR / 100).isBetween(year.minutes() - 0.001,
					1.07 * year.minutes());
			assertThat(year.minutes()).isGreaterThanOrEqualTo(before);
			before = year.minutes();
		}
	}

}
