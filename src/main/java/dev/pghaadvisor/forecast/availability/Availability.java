package dev.pghaadvisor.forecast.availability;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.SingleServer;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;

/**
 * The yearly downtime budget and the expected downtime. All frequencies and repair times
 * are assumptions and are labelled as such.
 *
 * @param target the availability target, such as 99.9, or best-effort for no target
 * @param budgetSeconds downtime allowed in 365 days, or 0 without a target
 * @param terms causes of downtime
 */
public record Availability(String target, double budgetSeconds, List<Term> terms) {

	private static final double YEAR = 365 * 24 * 3600.0;

	private static final double MINUTE = 60;

	/**
	 * The downtime caused by one kind of event.
	 *
	 * @param event the event's title
	 * @param perYear assumed occurrences per year
	 * @param seconds forecast or assumed duration of each occurrence
	 * @param people whether the event needs a manual repair
	 */
	public record Term(Message event, double perYear, double seconds, boolean people) {

		/** Yearly downtime in seconds. */
		public double total() {
			return this.perYear * this.seconds;
		}

	}

	public Availability {
		terms = List.copyOf(terms);
	}

	public static Availability of(Promise promise, Shape shape, List<Forecast> forecasts, Assumptions assumptions) {
		return new Availability(promise.id(), promise.secondsOf(YEAR),
				Arrays.stream(Event.values())
					.filter((event) -> event.concerns(shape))
					.map((event) -> new Term(event.title(shape), assumptions.perYear(event),
							event.people() ? assumptions.minutes(event) * MINUTE
									: seconds(event, shape, forecasts, assumptions),
							event.people()))
					.toList());
	}

	/** If writes wait for a failed host, the outage lasts until the host is repaired. */
	private static double seconds(Event event, Shape shape, List<Forecast> forecasts, Assumptions assumptions) {
		if (shape.single() && event != Event.CRASH) {
			return SingleServer.REBOOT_MINUTES * MINUTE;
		}
		Forecast forecast = forecasts.stream()
			.filter((one) -> one.scenario() == event.scenario())
			.findFirst()
			.orElseThrow();
		return forecast.unbounded() ? assumptions.minutes(Event.TWO_HOSTS) * MINUTE : forecast.expected();
	}

	/** Yearly downtime from automatic recovery, in seconds. */
	public double machineSeconds() {
		return this.terms.stream().filter((term) -> !term.people()).mapToDouble(Term::total).sum();
	}

	/** Yearly downtime from manual repairs, in seconds. */
	public double peopleSeconds() {
		return this.terms.stream().filter(Term::people).mapToDouble(Term::total).sum();
	}

	/**
	 * Returns whether the total downtime is within the budget. The result is always true
	 * if there is no target.
	 */
	public boolean fits() {
		return this.budgetSeconds == 0 || machineSeconds() + peopleSeconds() <= this.budgetSeconds;
	}

	/** The target in percent, or 0 if the user has none. */
	public Decimal promised() {
		return Decimal.of((this.budgetSeconds > 0) ? this.target : "0");
	}

	/**
	 * Estimated availability as a percentage. The assumptions are guesses, so the result
	 * is rounded down to a figure that SLAs use.
	 */
	public String percent() {
		BigDecimal exact = BigDecimal.valueOf(Math.max(0, 100 - (machineSeconds() + peopleSeconds()) / YEAR * 100));
		return Stream.of("99.999", "99.99", "99.95")
			.filter((level) -> exact.compareTo(new BigDecimal(level)) >= 0)
			.findFirst()
			.orElseGet(() -> exact.min(new BigDecimal("99.9"))
				.setScale(1, RoundingMode.FLOOR)
				.stripTrailingZeros()
				.toPlainString());
	}

}
