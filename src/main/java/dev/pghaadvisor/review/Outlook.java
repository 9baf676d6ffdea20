package dev.pghaadvisor.review;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.OutageBound;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.text.Message;

/**
 * The cost of the failures that settings change most.
 *
 * @param leaderFailure the write outage if the leader's host fails
 * @param dataLoss the commits that this failure can lose
 * @param switchover the write outage in a planned switchover
 * @param quorumLoss the write outage while etcd has no majority
 */
public record Outlook(Message leaderFailure, Message dataLoss, Message switchover, Message quorumLoss) {

	static Outlook of(ReviewedCluster cluster) {
		Outlook calculated = of(cluster.prediction(), cluster.found("sync-not-effective").isEmpty(),
				cluster.waitsAtOnce());
		FailoverAnswer failover = new FailoverAnswer(cluster);
		Message stranded = Message.of("outlook.stranded");
		boolean agreed = new DisputedSettings(cluster.setup()).lines(QuestionVerdict.Question.COMMIT_LOSS).isEmpty();
		Message loss = agreed ? calculated.dataLoss : Message.of("outlook.unknown");
		return new Outlook(failover.survivesHost() ? calculated.leaderFailure : stranded,
				new SafetyAnswers(cluster).unboundedLoss().isPresent() ? Message.of("outlook.unbounded-loss") : loss,
				failover.isStranded() ? stranded : calculated.switchover, calculated.quorumLoss);
	}

	/**
	 * @param effective whether synchronous mode works, if it is on
	 * @param waitsAtOnce whether replicas are known to have synchronous_standby_names
	 * before they are promoted
	 */
	static Outlook of(Prediction prediction, boolean effective, boolean waitsAtOnce) {
		ClusterFacts facts = prediction.facts();
		if (facts == null) {
			Message unknown = Message.of("outlook.unknown");
			return new Outlook(unknown, unknown, unknown, unknown);
		}
		String strict = waitsAtOnce ? "outlook.none" : "outlook.strict-gap";
		Message loss = (facts.synchronous().on() && effective)
				? Message.of(facts.synchronous().strict() ? strict : "outlook.no-loss") : Message.of("outlook.loss",
						Math.max(0, prediction.maximumLag()) / (double) (1 << 20), facts.patroni().corrected().ttl());
		return new Outlook(outage(prediction, Scenario.LEADER_POWEROFF), loss, outage(prediction, Scenario.SWITCHOVER),
				outage(prediction, Scenario.ETCD_QUORUM_LOSS));
	}

	/** The figures, in the order of {@link Review#labels}. */
	public List<Message> figures() {
		return List.of(this.leaderFailure, this.dataLoss, this.switchover, this.quorumLoss);
	}

	/** Returns whether a figure grows, or gets a cost that it didn't have. */
	static boolean isWorse(Message before, Message after) {
		if (!before.key().equals(after.key())) {
			return before.key().matches("outlook[.](none|failsafe)");
		}
		return IntStream.range(0, before.arguments().size())
			.anyMatch((place) -> before.arguments().get(place) instanceof Number was
					&& after.arguments().get(place) instanceof Number now && now.doubleValue() > was.doubleValue());
	}

	private static Message outage(Prediction prediction, Scenario scenario) {
		Forecast forecast = prediction.of(scenario).orElseThrow();
		if (forecast.unbounded()) {
			return Message.of("outlook.until-repaired");
		}
		OutageBound bound = OutageBound.withoutQueries(forecast, Objects.requireNonNull(prediction.facts()));
		String none = (scenario == Scenario.ETCD_QUORUM_LOSS) ? "outlook.failsafe" : "outlook.none";
		return forecast.onlyPauses() ? Message.of(none)
				: Message.of("outlook.seconds", bound.typical(), bound.seconds());
	}

}
