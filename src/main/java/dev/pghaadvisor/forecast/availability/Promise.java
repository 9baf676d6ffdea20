package dev.pghaadvisor.forecast.availability;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.text.Message;

/** The availability target. */
public enum Promise implements Named {

	BEST_EFFORT("best-effort", 100), THREE_NINES("99.9", 99.9), THREE_NINES_FIVE("99.95", 99.95),
	FOUR_NINES("99.99", 99.99), FIVE_NINES("99.999", 99.999);

	public static final Choice.Asked<Promise> CHOICE = new Choice.Asked<>("availability", Values.of(Promise.class));

	private final String id;

	private final double percent;

	Promise(String id, double percent) {
		this.id = id;
		this.percent = percent;
	}

	@Override
	public String id() {
		return this.id;
	}

	/** Best effort allows any downtime. */
	public boolean allows(double minutesPerYear) {
		return this == BEST_EFFORT || minutesPerYear <= allowedMinutes();
	}

	public double allowedMinutes() {
		return YearlyDowntime.YEAR * (100 - this.percent) / 100;
	}

	/** The downtime that the target allows in a year. */
	public Message allowance() {
		return Message.of(switch (this) {
			case BEST_EFFORT -> "allowance.no-limit";
			case THREE_NINES -> "allowance.99.9";
			case THREE_NINES_FIVE -> "allowance.99.95";
			case FOUR_NINES -> "allowance.99.99";
			case FIVE_NINES -> "allowance.99.999";
		});
	}

}
