package dev.pghaadvisor.forecast.availability;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.forecast.outage.SingleServer;
import dev.pghaadvisor.text.Decimal;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * The expected downtime in a year, and the user's target. All frequencies and repair
 * times are assumptions and are labelled as such.
 *
 * @param terms causes of downtime
 */
public record Availability(Promise target, List<Term> terms) {

	private static final double MINUTE = 60;

	/**
	 * The downtime caused by one kind of event.
	 *
	 * @param event the event's title
	 * @param perYear assumed occurrences per year
	 * @param seconds forecast or assumed duration of each occurrence
	 */
	public record Term(Message event, double perYear, double seconds) {

		/** Yearly downtime in seconds. */
		public double total() {
			return this.perYear * this.seconds;
		}

	}

	public Availability {
		terms = List.copyOf(terms);
	}

	public static Availability of(Promise target, Circumstances cluster, List<Forecast> forecasts,
			Assumptions assumptions) {
		return new Availability(target,
				Arrays.stream(Event.values())
					.filter((event) -> event.concerns(cluster.shape()))
					.map((event) -> new Term(event.title(cluster.shape()), assumptions.perYear(event),
							seconds(event, cluster, forecasts, assumptions)))
					.toList());
	}

	/** If writes wait for a failed host, the outage lasts until the host is repaired. */
	private static double seconds(Event event, Circumstances cluster, List<Forecast> forecasts,
			Assumptions assumptions) {
		if (event == Event.SITE) {
			return siteOutageSeconds(assumptions.minutes(event), cluster, forecasts);
		}
		if (event.people()) {
			return assumptions.minutes(event) * MINUTE;
		}
		if (cluster.shape().single() && event != Event.CRASH) {
			return SingleServer.REBOOT_MINUTES * MINUTE;
		}
		Forecast forecast = forecastOf(event.scenario(), forecasts);
		return forecast.unbounded() ? assumptions.minutes(Event.TWO_HOSTS) * MINUTE : forecast.expected();
	}

	/** Ends when the site is back or another one has taken over, whichever is first. */
	private static double siteOutageSeconds(double minutesUntilBack, Circumstances cluster, List<Forecast> forecasts) {
		double promotion = Math.min(minutesUntilBack, SingleServer.PROMOTION_MINUTES);
		return switch (cluster.safeguards().takeover()) {
			case NONE -> minutesUntilBack * MINUTE;
			case BY_HAND -> (cluster.team().waitMinutesUpTo(minutesUntilBack - promotion) + promotion) * MINUTE;
			case AUTOMATIC -> Math.min(minutesUntilBack * MINUTE, forecastOf(Scenario.SITE_CUT, forecasts).expected());
		};
	}

	private static Forecast forecastOf(@Nullable Scenario scenario, List<Forecast> forecasts) {
		return forecasts.stream().filter((one) -> one.scenario() == scenario).findFirst().orElseThrow();
	}

	public YearlyDowntime downtime() {
		return new YearlyDowntime(this.terms.stream().mapToDouble(Term::total).sum() / MINUTE);
	}

	public boolean hasTarget() {
		return this.target != Promise.BEST_EFFORT;
	}

	public boolean fits() {
		return this.target.allows(downtime().exactMinutes());
	}

	/** The two events that cost the most time. */
	public List<Message> largestCauses() {
		return this.terms.stream()
			.filter((term) -> term.total() > 0)
			.sorted(Comparator.comparing(Term::total).reversed())
			.limit(2)
			.map(Term::event)
			.toList();
	}

	/** Compares the estimate with the target, and names the causes of a miss. */
	public Message verdict() {
		if (!hasTarget()) {
			return Message.of("verdict.availability.estimate.unasked", downtime().words());
		}
		Decimal percent = Decimal.of(this.target.id());
		if (fits()) {
			return Message.of("verdict.availability.estimate", downtime().words(), percent, this.target.allowance());
		}
		return Message.of("verdict.availability.causes", downtime().words(), percent, this.target.allowance(),
				largestCauses().size(), Message.quoted(largestCauses()));
	}

}
