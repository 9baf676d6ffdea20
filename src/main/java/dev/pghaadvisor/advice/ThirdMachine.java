package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;

/** Names the witness that a user with two hosts gets, and offers to do without it. */
final class ThirdMachine {

	private static final Map<String, String> TWO_SERVERS = Map.of("backups", "s3");

	private ThirdMachine() {
	}

	static boolean isAdded(ClusterPlan plan) {
		return plan.advice().answers().unadjusted("hosts").option().id().equals("two")
				&& plan.shape().nodes().hasWitness();
	}

	static Optional<Finding> of(ClusterPlan plan) {
		if (!isAdded(plan)) {
			return Optional.empty();
		}
		boolean possible = !plan.shape().platform().enterpriseLinux();
		Effect servers = new Effect.Suggest(Message.of("third-machine.message"),
				Message.of(possible ? "third-machine.change" : "third-machine.on-rhel"),
				possible ? TWO_SERVERS : Map.of());
		return Optional.of(new Finding("two-hosts-get-a-third-machine", servers, Map.of(),
				Message.of("third-machine.because"), List.of()));
	}

}
