package dev.pghaadvisor.forecast.availability;

import java.util.EnumMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Frequency and repair time of each event. Both values are estimates, so users can change
 * them.
 *
 * @param perYear the number of times that each event occurs per year
 * @param minutes repair time of each event that needs an operator
 */
public record Assumptions(Map<Event, Double> perYear, Map<Event, Double> minutes) {

	/** The maximum number of events per year, which is one a day in a leap year. */
	public static final int MAX_PER_YEAR = 366;

	/**
	 * @throws IllegalArgumentException if a number is missing, superfluous or out of
	 * range
	 */
	public Assumptions {
		perYear = Map.copyOf(perYear);
		minutes = Map.copyOf(minutes);
		for (Event event : Event.values()) {
			check(event, perYear.get(event), true, MAX_PER_YEAR);
			check(event, minutes.get(event), event.people(), event.mostMinutes());
		}
	}

	static void check(Event event, @Nullable Double number, boolean needed, int most) {
		if ((number != null) != needed) {
			throw new IllegalArgumentException(event.id() + (needed ? " is missing a value" : " has too many values"));
		}
		// Also rejects NaN.
		if (number != null && !(number >= 0 && number <= most)) {
			throw new IllegalArgumentException(event.id() + ": " + number + " is not between 0 and " + most);
		}
	}

	public static Assumptions usual(Circumstances cluster) {
		Map<Event, Double> perYear = new EnumMap<>(Event.class);
		Map<Event, Double> minutes = new EnumMap<>(Event.class);
		for (Event event : Event.values()) {
			perYear.put(event, cluster.perYear(event));
			if (event.people()) {
				minutes.put(event, cluster.minutes(event));
			}
		}
		return new Assumptions(perYear, minutes);
	}

	/** Occurrences per year. */
	public double perYear(Event event) {
		return this.perYear.getOrDefault(event, 0.0);
	}

	/** Repair time, or 0 if the cluster recovers by itself. */
	public double minutes(Event event) {
		return this.minutes.getOrDefault(event, 0.0);
	}

}
