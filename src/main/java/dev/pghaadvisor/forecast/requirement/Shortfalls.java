package dev.pghaadvisor.forecast.requirement;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.Availability;
import dev.pghaadvisor.forecast.availability.Promise;
import dev.pghaadvisor.forecast.availability.Team;
import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.forecast.outage.OutageBound;
import dev.pghaadvisor.forecast.survival.DataLoss;
import dev.pghaadvisor.forecast.survival.ServerLoss;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.settings.WriteLoad;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.rules.Words;
import dev.pghaadvisor.text.Message;

/**
 * Finds the requirements that a plan does not meet, and reports the target and the
 * forecast for each.
 */
public final class Shortfalls {

	private static final RuleSource SOURCE = new RuleSource("forecast", Message.of("source.forecast.title").english(),
			"docs/forecast.md#how-long-writes-pause");

	private static final RuleSource YEAR = new RuleSource("availability",
			Message.of("source.availability.title").english(), "docs/forecast.md#availability-in-a-year");

	/** The shortest max_standby_streaming_delay that an answer selects, in seconds. */
	private static final int SHORTEST_DELAY = 5;

	private Shortfalls() {
	}

	/** Returns whether a warning is the one about this requirement. */
	public static boolean isAbout(Finding warning, Requirement requirement) {
		return warning.rule().equals(requirement.question() + "-not-met");
	}

	/** Acceptable write outage after a host fails, in seconds. */
	public static int allowedOutage(Answers answers) {
		return answers.get(Rto.CHOICE).seconds();
	}

	/** Counts the outage limits that users can choose, and that this outage exceeds. */
	public static long outageLimitsBelow(long seconds) {
		return Stream.of(Rto.values()).filter((limit) -> seconds > limit.seconds()).count();
	}

	/** Acceptable data loss in a failover, in seconds of committed transactions. */
	public static int allowedLoss(Answers answers) {
		return answers.get(Rpo.CHOICE).seconds();
	}

	/**
	 * Checks the forecast outage, data loss and availability against the limits that the
	 * user set.
	 */
	public static List<Finding> of(Assessment cluster) {
		Answers answers = cluster.plan().advice().answers();
		return Stream.of(rto(cluster).filter((miss) -> answers.isAsked("rto")),
				rpo(cluster).filter((miss) -> answers.isAsked("rpo")),
				availability(cluster).filter((miss) -> answers.isAsked("availability")), lateDemotion(cluster.facts()))
			.flatMap(Optional::stream)
			.toList();
	}

	/**
	 * Warns if a leader host failure can cause an outage longer than the {@code rto}.
	 */
	static Optional<Finding> rto(Assessment cluster) {
		ClusterPlan plan = cluster.plan();
		if (!missesRto(cluster)) {
			return Optional.empty();
		}
		Rto rto = plan.advice().answers().get(Rto.CHOICE);
		OutageBound bound = cluster.outage();
		Map<String, String> fix = Map.of();
		Words words;
		if (plan.shape().single()) {
			words = new Words(Message.of("miss.rto.server", rto.seconds()), Message.of("miss.rto.server.change"),
					Message.of("outage.server-down"));
		}
		else if (bound.lost().unbounded()) {
			words = new Words(Message.of("miss.rto.no-standby"), Message.of("miss.rto.no-standby.change"),
					Message.of("outage.no-standby"));
		}
		else if (Reads.ownDelay(plan).isPresent() && (bound.unbounded() || isDueToQueries(bound, rto))) {
			words = new Words(Message.of("miss.own-delay", rto.seconds()), Message.of("miss.own-delay.change"),
					Message.of("miss.own-delay.because"));
		}
		else {
			words = new Words(Message.of("miss.rto", bound.seconds(), rto.seconds()), shorter(plan, bound, rto),
					Message.of("miss.rto.because", plan.patroni().ttl(), bound.failover(), bound.poolSeconds())
						.then((bound.querySeconds() > 0) ? Message.of("miss.rto.queries", bound.querySeconds())
								: Message.NONE));
			fix = isDueToQueries(bound, rto) ? Map.of("read-age", "seconds") : Map.of();
		}
		return miss("rto-not-met", words, fix, Map.of(Rto.CHOICE.id(), rto.id()), SOURCE);
	}

	static boolean missesRto(Assessment cluster) {
		ClusterPlan plan = cluster.plan();
		Rto rto = plan.advice().answers().get(Rto.CHOICE);
		OutageBound bound = cluster.outage();
		if (bound.lost().unbounded()) {
			// A person can act within an hour.
			return rto != Rto.HOUR || plan.shape().single() && cluster.serverLoss() == ServerLoss.EVERYTHING;
		}
		return bound.unbounded() || bound.seconds() > rto.seconds();
	}

	private static Optional<Finding> miss(String id, Words words, Map<String, String> fix, Map<String, String> answers,
			RuleSource source) {
		return Optional.of(new Finding(id, Finding.Kind.RISK, new Effect.Miss(words.message(), words.change(), fix),
				answers, words.because(), List.of(source)));
	}

	private static boolean isDueToQueries(OutageBound bound, Rto rto) {
		return bound.seconds() - bound.querySeconds() + SHORTEST_DELAY <= rto.seconds();
	}

	/**
	 * Warns if two leaders can accept writes at once. Only custom rules can choose such
	 * timers.
	 */
	static Optional<Finding> lateDemotion(ClusterFacts facts) {
		if (facts.overlap() == 0) {
			return Optional.empty();
		}
		return Optional.of(Finding.risk("demotion-outlasts-the-lease", Words.of("late-demotion"), SOURCE));
	}

	/** Names the cheapest way to meet the outage limit. */
	private static Message shorter(ClusterPlan plan, OutageBound bound, Rto rto) {
		if (isDueToQueries(bound, rto)) {
			return Message.of("miss.rto.cancel-queries");
		}
		if (bound.failover() <= rto.seconds()) {
			return Message.of("miss.rto.reconnect");
		}
		return Message.of("miss.rto.timeouts")
			.then((plan.balancer() != null) ? Message.of("miss.rto.probes") : Message.NONE);
	}

	/** Warns if the estimated downtime exceeds the {@code availability} budget. */
	static Optional<Finding> availability(Assessment cluster) {
		ClusterPlan plan = cluster.plan();
		Answers answers = plan.advice().answers();
		Availability year = cluster.availability();
		if (year.fits()) {
			return Optional.empty();
		}
		Words words = new Words(year.verdict(), Message.of("miss.year.change"), Message.of("miss.year.assumed"));
		return miss("availability-not-met", words, Map.of(), Map.of(Promise.CHOICE.id(),
				answers.get(Promise.CHOICE).id(), Team.CHOICE.id(), answers.get(Team.CHOICE).id()), YEAR);
	}

	private static int whole(double number) {
		return (int) Math.round(number);
	}

	/** Warns if the data loss in a failover can exceed the {@code rpo}. */
	static Optional<Finding> rpo(Assessment cluster) {
		ClusterPlan plan = cluster.plan();
		if (!missesRpo(cluster)) {
			return Optional.empty();
		}
		Rpo rpo = plan.advice().answers().get(Rpo.CHOICE);
		DataLoss loss = cluster.loss();
		Map<String, String> fix = Map.of();
		Words words;
		if (risksCommits(plan, rpo)) {
			words = new Words(Message.of("miss.own-commits", String.join(", ", plan.unsafeSettings())),
					Message.of("miss.own-commits.change"), Message.of("miss.own-commits.because"));
		}
		else if (plan.shape().single()) {
			String key = (rpo.seconds() == 0) ? "miss.rpo.server" : "miss.no-backups";
			words = new Words(Message.of(key), Message.of(key + ".change"), Message.of("miss.rpo.server.because"));
			fix = (rpo.seconds() == 0) ? new TreeMap<>(Map.of("hosts", "three", "without-standby", "stop"))
					: Map.of("backups", "host");
		}
		else if (loss.rare() && rpo == Rpo.ZERO) {
			boolean spare = plan.shape().candidates() > 2;
			words = new Words(Message.of("miss.not-strict"),
					Message.of(spare ? "miss.not-strict.change" : "miss.not-strict.add-host"),
					Message.of("miss.not-strict.because"));
			fix = spare ? Map.of("without-standby", "stop") : Map.of();
		}
		else if (loss.rare()) {
			boolean spare = plan.shape().candidates() > 2;
			words = new Words(
					Message.of("miss.rare", String.valueOf(loss.wholeSeconds()), String.valueOf(rpo.seconds())),
					Message.of(spare ? "miss.rare.change" : "miss.rare.add-host"),
					Message.of("miss.not-strict.because"));
			fix = (spare && plan.advice().answers().questionnaire().offers("replication", "strict"))
					? Map.of("replication", "strict") : Map.of();
		}
		else {
			words = new Words(Message.of("miss.rpo", whole(loss.seconds()), rpo.seconds()),
					Message.of("miss.rpo.change"),
					Message.of("miss.rpo.because", whole(plan.maximumLagOnFailover() / 1024 / 1024),
							plan.patroni().ttl(), plan.advice().answers().get(WriteLoad.CHOICE).peak()));
		}
		return miss("rpo-not-met", words, fix, Map.of(Rpo.CHOICE.id(), rpo.id()), SOURCE);
	}

	/** Judges the failure of one host, and not that of a site. */
	static boolean missesRpo(Assessment cluster) {
		ClusterPlan plan = cluster.plan();
		Rpo rpo = plan.advice().answers().get(Rpo.CHOICE);
		if (risksCommits(plan, rpo)) {
			return true;
		}
		// Only the WAL archive or a standby keeps the commits of a server that is lost.
		return plan.shape().single() ? rpo.seconds() == 0 || cluster.serverLoss() == ServerLoss.EVERYTHING
				: cluster.loss().seconds() > rpo.seconds();
	}

	private static boolean risksCommits(ClusterPlan plan, Rpo rpo) {
		return plan.unsafeSettings().contains("fsync")
				|| rpo == Rpo.ZERO && !plan.unsafeSettings().isEmpty() && !plan.shape().single();
	}

	/** Judges the failure of one host, and not that of a site. */
	public static boolean keepsLossLimit(Assessment cluster) {
		return !missesRpo(cluster);
	}

}
