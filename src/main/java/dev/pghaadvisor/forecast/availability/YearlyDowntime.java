package dev.pghaadvisor.forecast.availability;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/** The estimated downtime in a year, as roughly as its assumptions deserve. */
public record YearlyDowntime(double exactMinutes) {

	private static final int HOUR = 60;

	private static final int DAY = 24 * HOUR;

	static final int YEAR = 365 * DAY;

	/** The minutes to round to, from each duration on. */
	private static final NavigableMap<Integer, Integer> STEPS = new TreeMap<>(
			Map.of(0, 1, 10, 5, HOUR, 10, 2 * HOUR, 30, 10 * HOUR, HOUR, 4 * DAY, DAY));

	/** A percentage has the fewest digits that overstate the time by less than this. */
	private static final double PERCENT_TOLERANCE = 1.07;

	public YearlyDowntime {
		if (!(exactMinutes >= 0)) {
			throw new IllegalArgumentException("A year can't have " + exactMinutes + " minutes of downtime");
		}
	}

	/** Rounds to the nearest step, unless that would cross the limit of any target. */
	public long minutes() {
		double exact = Math.min(YEAR, this.exactMinutes);
		int step = Objects.requireNonNull(STEPS.floorEntry((int) exact)).getValue();
		long below = step * (long) Math.floor(exact / step);
		long above = step * (long) Math.ceil(exact / step);
		boolean roundsUp = below == 0 || above - exact <= exact - below;
		long nearest = roundsUp ? above : below;
		if (Stream.of(Promise.values()).allMatch((target) -> target.allows(nearest) == target.allows(exact))) {
			return nearest;
		}
		return roundsUp ? below : above;
	}

	/** Such as "about 3½ hours". */
	public Message words() {
		long minutes = minutes();
		if (minutes < 2 * HOUR) {
			return Message.of("downtime.minutes", minutes);
		}
		if (minutes >= 4 * DAY) {
			return Message.of("downtime.days", minutes / DAY);
		}
		return Message.of((minutes % HOUR == 0) ? "downtime.hours" : "downtime.hours-and-a-half", minutes / HOUR);
	}

	/** The availability that the rounded time leaves, rounded down. */
	public Decimal percent() {
		long minutes = minutes();
		BigDecimal exact = BigDecimal.valueOf(100.0 * (YEAR - minutes) / YEAR);
		return Stream.iterate(0, (places) -> places + 1)
			.map((places) -> exact.setScale(places, RoundingMode.FLOOR))
			.filter((percent) -> (100 - percent.doubleValue()) * YEAR / 100 <= PERCENT_TOLERANCE * minutes)
			.map((percent) -> new Decimal(percent).trimmed())
			.findFirst()
			.orElseThrow();
	}

}
