package dev.pghaadvisor.report.verdict;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.settings.ImportMethod;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** Says whether the user's running server can be one of the hosts. */
final class ExistingServer {

	private ExistingServer() {
	}

	/** Returns null if there is no database to move. */
	static @Nullable Message of(ClusterPlan plan) {
		if (plan.advice().settings().value(ImportMethod.CHOICE) == ImportMethod.NONE) {
			return null;
		}
		return KeptServer.obstacle(plan)
			.map((reason) -> reason.key().equals("existing.because.sites") ? Message.of("existing.add-site-later")
					: Message.of("existing.all-new", reason))
			.orElseGet(() -> conditions(plan));
	}

	private static Message conditions(ClusterPlan plan) {
		int others = plan.allHosts().size() - 1;
		return KeptServer.of(plan)
			.map((kept) -> Message.of("existing.kept", others, kept.host().name().value()))
			.orElse(Message.of("existing.can-stay", others))
			.then(Message.of("existing.needs", plan.shape().platform().distribution().title()))
			.then((plan.shape().nodes().databases() == 2) ? Message.of("existing.one-copy") : Message.NONE);
	}

}
