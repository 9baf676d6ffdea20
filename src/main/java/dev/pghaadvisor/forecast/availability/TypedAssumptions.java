package dev.pghaadvisor.forecast.availability;

import java.util.EnumMap;
import java.util.Map;

/**
 * The assumptions that the user changed. The others follow each cluster that is compared.
 */
public record TypedAssumptions(Map<Event, Double> perYear, Map<Event, Double> minutes) {

	public static final TypedAssumptions NONE = new TypedAssumptions(Map.of(), Map.of());

	public TypedAssumptions {
		perYear = Map.copyOf(perYear);
		minutes = Map.copyOf(minutes);
		perYear.forEach((event, number) -> Assumptions.check(event, number, true, Assumptions.MAX_PER_YEAR));
		minutes.forEach((event, number) -> Assumptions.check(event, number, event.people(), event.mostMinutes()));
	}

	public Assumptions over(Assumptions usual) {
		return equals(NONE) ? usual
				: new Assumptions(merged(usual.perYear(), this.perYear), merged(usual.minutes(), this.minutes));
	}

	private static Map<Event, Double> merged(Map<Event, Double> usual, Map<Event, Double> typed) {
		Map<Event, Double> all = new EnumMap<>(usual);
		all.putAll(typed);
		return all;
	}

}
