package dev.pghaadvisor.forecast;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.settings.WriteLoad;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.text.Messages;

/**
 * Finds the requirements that a plan does not meet, and reports the target and the
 * forecast for each.
 */
public final class Shortfalls {

	private static final RuleSource SOURCE = new RuleSource("forecast", "How failover times are forecast",
			"docs/forecast.md#how-long-writes-pause");

	private static final RuleSource YEAR = new RuleSource("availability", "How availability is estimated",
			"docs/forecast.md#availability-in-a-year");

	private static final String NO_BALANCER = " A load balancer that probes every second detects failures sooner. Drivers configured with "
			+ "every host don't need a load balancer.";

	/** The shortest max_standby_streaming_delay that an answer selects, in seconds. */
	private static final int SHORTEST_DELAY = 5;

	private Shortfalls() {
	}

	/** Acceptable write outage after a host fails, in seconds. */
	public static int allowedOutage(Answers answers) {
		return answers.get(Rto.CHOICE).seconds();
	}

	/** Acceptable data loss in a failover, in seconds of committed transactions. */
	public static int allowedLoss(Answers answers) {
		return answers.get(Rpo.CHOICE).seconds();
	}

	/**
	 * Checks the forecast outage, data loss and availability against the user's
	 * requirements.
	 * @param forecasts the plan's forecasts
	 */
	public static List<Finding> of(ClusterPlan plan, List<Forecast> forecasts) {
		return Stream
			.of(rto(plan, forecasts), rpo(plan), availability(plan, forecasts), lateDemotion(ClusterFacts.of(plan)))
			.flatMap(Optional::stream)
			.toList();
	}

	/**
	 * Warns if a leader host failure can cause an outage longer than the {@code rto}.
	 */
	static Optional<Finding> rto(ClusterPlan plan, List<Forecast> forecasts) {
		Rto rto = plan.advice().answers().get(Rto.CHOICE);
		Forecast lost = Forecasts.leaderFailure(forecasts);
		if (lost.unbounded() && rto == Rto.HOUR
				&& !(plan.shape().single() && ServerLoss.of(plan) == ServerLoss.EVERYTHING)) {
			// A person can act within an hour.
			return Optional.empty();
		}
		if (plan.shape().single()) {
			return Optional.of(new Finding("rto-not-met",
					new Effect.Miss("If the server fails, writes stop until someone acts. Your limit is %d s."
						.formatted(rto.seconds()), "Accept the longer outage, or add hosts for automatic failover."),
					Map.of(Rto.CHOICE.id(), rto.id()), lost.how(), List.of(SOURCE)));
		}
		if (lost.unbounded()) {
			return Optional.of(new Finding("rto-not-met",
					new Effect.Miss("Writes can stop whenever the leader or its only standby is down.",
							"Add a database host, or allow writes without a standby."),
					Map.of(Rto.CHOICE.id(), rto.id()), lost.how(), List.of(SOURCE)));
		}
		OutageBound bound = OutageBound.of(plan, forecasts);
		if (!bound.unbounded() && bound.seconds() <= rto.seconds()) {
			return Optional.empty();
		}
		if (Reads.ownDelay(plan).isPresent() && (bound.unbounded() || isDueToQueries(bound, rto))) {
			return Optional.of(new Finding("rto-not-met",
					new Effect.Miss(Messages.text("miss.own-delay", rto.seconds()),
							Messages.text("miss.own-delay.change")),
					Map.of(Rto.CHOICE.id(), rto.id()), Messages.text("miss.own-delay.because"), List.of(SOURCE)));
		}
		Effect miss = new Effect.Miss(
				"If the leader's host fails, writes can stop for %d s. Your limit is %d s.".formatted(bound.seconds(),
						rto.seconds()),
				shorter(plan, bound, rto), isDueToQueries(bound, rto) ? Map.of("read-age", "seconds") : Map.of());
		return Optional.of(new Finding("rto-not-met", miss, Map.of(Rto.CHOICE.id(), rto.id()),
				"Patroni's ttl is %d s. %s".formatted(plan.patroni().ttl(), bound.parts()), List.of(SOURCE)));
	}

	private static boolean isDueToQueries(OutageBound bound, Rto rto) {
		return bound.seconds() - bound.querySeconds() + SHORTEST_DELAY <= rto.seconds();
	}

	/**
	 * Warns if two leaders can accept writes at once. Only custom rules can choose such
	 * timers.
	 */
	static Optional<Finding> lateDemotion(ClusterFacts facts) {
		return (facts.outages().overlap() == 0) ? Optional.empty() : Optional.of(new Finding(
				"demotion-outlasts-the-lease",
				new Effect.Warn("An isolated leader can still accept writes after another host has taken over.",
						"Raise ttl, or lower loop_wait."),
				Map.of(),
				"The leader needs loop_wait, retry_timeout and 4 s for its peers to notice that it is isolated. That is longer than ttl.",
				List.of(SOURCE)));
	}

	/** Names the cheapest way to meet the outage limit. */
	private static String shorter(ClusterPlan plan, OutageBound bound, Rto rto) {
		if (isDueToQueries(bound, rto)) {
			return "Answer “Seconds” for the replica lag, so that replicas cancel conflicting queries after 5 s.";
		}
		if (bound.failover() <= rto.seconds()) {
			return "Accept a longer outage. Only applications that reconnect immediately stay within your limit.";
		}
		return "Accept a longer outage, or avoid the conditions that require long timeouts: slow or remote "
				+ "storage, multiple sites, or a cloud network." + ((plan.balancer() != null) ? NO_BALANCER : "");
	}

	/** Warns if the estimated downtime exceeds the {@code availability} budget. */
	static Optional<Finding> availability(ClusterPlan plan, List<Forecast> forecasts) {
		Answers answers = plan.advice().answers();
		Availability year = Availability.of(plan, plan.shape(), forecasts);
		if (year.fits()) {
			return Optional.empty();
		}
		Effect miss = new Effect.Miss(
				"The estimated availability is %s%%. Your target is %s%%.".formatted(year.percent(), year.target()),
				nearestTo(plan, forecasts));
		return Optional.of(new Finding("availability-not-met", miss,
				Map.of(Promise.CHOICE.id(), answers.get(Promise.CHOICE).id(), Team.CHOICE.id(),
						answers.get(Team.CHOICE).id()),
				String.format(Locale.ROOT,
						(plan.shape().single() ? "Restarts" : "Failovers")
								+ " take %.0f min a year, and manual repairs take %.0f min. All of these numbers are "
								+ "based on assumptions. The assumptions are listed under “Yearly availability”.",
						year.machineSeconds() / 60, year.peopleSeconds() / 60),
				List.of(YEAR)));
	}

	/** Lists the changes that would meet the target, cheapest first. */
	private static String nearestTo(ClusterPlan plan, List<Forecast> forecasts) {
		Answers answers = plan.advice().answers();
		Team team = answers.get(Team.CHOICE);
		FailureDomains domains = answers.get(FailureDomains.CHOICE);
		Availability spread = year(plan, forecasts, team, FailureDomains.SEPARATE);
		Availability watched = year(plan, forecasts, Team.DBA_ON_CALL, domains);
		Availability both = year(plan, forecasts, Team.DBA_ON_CALL, FailureDomains.SEPARATE);
		if (plan.shape().single() && ServerLoss.of(plan) == ServerLoss.EVERYTHING) {
			return "Choose backups, or add a standby server.";
		}
		List<String> ways = new ArrayList<>();
		if (spread.fits()) {
			ways.add("Put the hosts on separate hardware to reach %s%%.".formatted(spread.percent()));
		}
		if (watched.fits()) {
			ways.add("Put a DBA on call to reach %s%%.".formatted(watched.percent()));
		}
		if (ways.isEmpty() && both.fits()) {
			ways.add("Put the hosts on separate hardware and have a DBA on call to reach %s%%."
				.formatted(both.percent()));
		}
		ways.add(ways.isEmpty() ? "Lower the target." : "Alternatively, lower the target.");
		return String.join(" ", ways);
	}

	private static Availability year(ClusterPlan plan, List<Forecast> forecasts, Team team, FailureDomains domains) {
		return Availability.of(plan.advice().answers().get(Promise.CHOICE), plan.shape(), forecasts,
				Assumptions.usual(plan.shape(), team, domains, ServerLoss.of(plan)));
	}

	/** Warns if the data loss in a failover can exceed the {@code rpo}. */
	static Optional<Finding> rpo(ClusterPlan plan) {
		Rpo rpo = plan.advice().answers().get(Rpo.CHOICE);
		if (plan.unsafeSettings().contains("fsync")
				|| rpo == Rpo.ZERO && !plan.unsafeSettings().isEmpty() && !plan.shape().single()) {
			return Optional.of(new Finding("rpo-not-met",
					new Effect.Miss(Messages.text("miss.own-commits", String.join(", ", plan.unsafeSettings())),
							"Remove that setting, unless you can recreate the data."),
					Map.of(Rpo.CHOICE.id(), rpo.id()),
					"The forecasts assume that a commit is stored safely before PostgreSQL confirms it.",
					List.of(SOURCE)));
		}
		if (plan.shape().single()) {
			return rpoOfOneServer(plan, rpo);
		}
		DataLoss loss = DataLoss.of(plan);
		if (loss.seconds() <= rpo.seconds()) {
			return Optional.empty();
		}
		if (loss.rare() && rpo == Rpo.ZERO) {
			boolean spare = plan.shape().candidates() > 2;
			return Optional.of(new Finding("rpo-not-met",
					new Effect.Miss(Messages.text("miss.not-strict"),
							Messages.text(spare ? "miss.not-strict.change" : "miss.not-strict.add-host"),
							spare ? Map.of("without-standby", "stop") : Map.of()),
					Map.of(Rpo.CHOICE.id(), rpo.id()), Messages.text("miss.not-strict.because"), List.of(SOURCE)));
		}
		if (loss.rare()) {
			boolean spare = plan.shape().candidates() > 2;
			boolean offered = plan.advice().answers().questionnaire().offers("replication", "strict");
			return Optional.of(new Finding("rpo-not-met",
					new Effect.Miss(
							Messages.text("miss.rare", String.valueOf(loss.wholeSeconds()),
									String.valueOf(rpo.seconds())),
							Messages.text(spare ? "miss.rare.change" : "miss.rare.add-host"),
							(spare && offered) ? Map.of("replication", "strict") : Map.of()),
					Map.of(Rpo.CHOICE.id(), rpo.id()), Messages.text("miss.not-strict.because"), List.of(SOURCE)));
		}
		String number = String.format(Locale.ROOT, "%.0f s", loss.seconds());
		Effect miss = new Effect.Miss(
				"A failover can lose up to %s of committed transactions. Your limit is %d s.".formatted(number,
						rpo.seconds()),
				"Require zero data loss, which makes every commit wait for a standby. Alternatively, accept "
						+ "losing minutes of data.");
		return Optional.of(new Finding("rpo-not-met", miss, Map.of(Rpo.CHOICE.id(), rpo.id()),
				("Replicas usually lag by less than a second, but that isn't guaranteed. The limit is "
						+ "maximum_lag_on_failover = %d MB plus the WAL written during ttl = %d s. This limit assumes a"
						+ " peak of %d MB/s. Under a lighter load, the same amount of WAL covers a longer period.")
					.formatted(plan.maximumLagOnFailover() / 1024 / 1024, plan.patroni().ttl(),
							plan.advice().answers().get(WriteLoad.CHOICE).peak()),
				List.of(SOURCE)));
	}

	/** Only the WAL archive or a standby keeps the commits of a server that is lost. */
	private static Optional<Finding> rpoOfOneServer(ClusterPlan plan, Rpo rpo) {
		Effect miss;
		if (rpo.seconds() == 0) {
			miss = new Effect.Miss(
					"If the server's disk is lost, so are the latest commits. You asked for zero data loss.",
					"Accept losing seconds of data, or add hosts so that a standby confirms every commit.",
					Map.of("hosts", "three", "without-standby", "stop"));
		}
		else if (ServerLoss.of(plan) == ServerLoss.EVERYTHING) {
			miss = new Effect.Miss("If the server's disk is lost, so is all your data.",
					"Choose backups, or add a standby server.", Map.of("backups", "host"));
		}
		else {
			return Optional.empty();
		}
		return Optional.of(new Finding("rpo-not-met", miss, Map.of(Rpo.CHOICE.id(), rpo.id()),
				"Commits only wait for the server's own disk. A crash or a reboot loses none of them.",
				List.of(SOURCE)));
	}

}
