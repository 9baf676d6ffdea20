package dev.pghaadvisor.review;

import java.util.Objects;
import java.util.Set;

import dev.pghaadvisor.forecast.ClusterFacts;
import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.forecast.Scenario;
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

	/** With these findings, writes don't follow a new leader. */
	private static final Set<String> STRANDED = Set.of("cluster-paused", "no-failover-candidate", "haproxy-role-blind",
			"haproxy-check-cannot-pass", "vip-not-tied-to-leader", "vip-unreachable");

	/**
	 * @param waitsAtOnce whether replicas are known to have synchronous_standby_names
	 * before they are promoted
	 */
	static Outlook of(Prediction prediction, Set<String> found, boolean waitsAtOnce) {
		ClusterFacts facts = prediction.facts();
		Message unknown = Message.of("outlook.unknown");
		Message stranded = found.stream().anyMatch(STRANDED::contains) ? Message.of("outlook.stranded") : null;
		if (facts == null) {
			return new Outlook(Objects.requireNonNullElse(stranded, unknown), unknown, unknown, unknown);
		}
		String strict = waitsAtOnce ? "outlook.none" : "outlook.strict-gap";
		Message loss = (facts.synchronous().on() && !found.contains("sync-not-effective"))
				? Message.of(facts.synchronous().strict() ? strict : "outlook.no-loss") : Message.of("outlook.loss",
						Math.max(0, prediction.maximumLag()) / (double) (1 << 20), facts.patroni().corrected().ttl());
		Message switchover = (stranded != null && !found.contains("cluster-paused")) ? stranded
				: outage(prediction, Scenario.SWITCHOVER);
		return new Outlook(Objects.requireNonNullElse(stranded, outage(prediction, Scenario.LEADER_POWEROFF)), loss,
				switchover, outage(prediction, Scenario.ETCD_QUORUM_LOSS));
	}

	private static Message outage(Prediction prediction, Scenario scenario) {
		Forecast forecast = prediction.of(scenario).orElseThrow();
		if (forecast.unbounded()) {
			return Message.of("outlook.until-repaired");
		}
		String none = (scenario == Scenario.ETCD_QUORUM_LOSS) ? "outlook.failsafe" : "outlook.none";
		return (forecast.worst() < 1) ? Message.of(none)
				: Message.of("outlook.seconds", Math.round(forecast.expected()), (long) Math.ceil(forecast.worst()));
	}

}
