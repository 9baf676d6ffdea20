package dev.pghaadvisor.forecast.availability;

import java.util.Arrays;
import java.util.List;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** How soon someone responds to an outage. */
public enum Team implements Named {

	/** Estimate: it takes up to six days to notice the outage and find help. */
	NONE(6 * 24, 6 * 24),

	/** Five 8-hour working days leave four 16-hour nights and a 64-hour weekend. */
	GENERALIST(7 * 24, 16, 16, 16, 16, 64),

	/** Administrators or developers respond within an hour. */
	PAGER(1, 1),

	/** Adds no delay, since repair times already include a DBA's response. */
	DBA_ON_CALL(1);

	public static final Choice.Asked<Team> CHOICE = new Choice.Asked<>("team", Values.of(Team.class));

	private final double periodMinutes;

	private final List<Double> gapMinutes;

	/**
	 * @param gapHours the stretches of each period in which no one responds
	 */
	Team(double periodHours, double... gapHours) {
		this.periodMinutes = periodHours * 60;
		this.gapMinutes = Arrays.stream(gapHours).mapToObj((hours) -> hours * 60).toList();
	}

	/** The average minutes until someone responds. */
	public long waitMinutes() {
		return Math.round(waitMinutesUpTo(this.periodMinutes));
	}

	/** The average wait if it ends by itself after some minutes. */
	double waitMinutesUpTo(double limit) {
		// A failure is equally likely at any moment, and waits for the rest of its gap.
		return this.gapMinutes.stream().mapToDouble((gap) -> {
			double longest = Math.min(gap, limit);
			return longest * (gap - longest / 2);
		}).sum() / this.periodMinutes;
	}

}
