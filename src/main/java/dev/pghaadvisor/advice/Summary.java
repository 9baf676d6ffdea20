package dev.pghaadvisor.advice;

import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * A recommendation in a few words, for lists of several.
 *
 * @param title the design and its size
 * @param machines the hosts of both sites, including those for backups
 * @param entry the entry point, or empty if the advice is blocked
 */
public record Summary(Message title, int machines, Message entry) {

	public static int machines(ClusterPlan plan) {
		return plan.allHosts().size() + OtherSite.of(plan).map((other) -> other.machines().size()).orElse(0);
	}

	static Summary of(@Nullable Assessment cluster) {
		if (cluster == null) {
			return new Summary(Message.of("title.none"), 0, Message.NONE);
		}
		ClusterPlan plan = cluster.plan();
		int machines = machines(plan);
		Message entry = plan.shape().entry().title();
		if (OtherSite.of(plan).isPresent() && !plan.shape().single()) {
			return new Summary(Message.of("title." + plan.shape().design().id(), machines), machines, entry);
		}
		return new Summary(plan.shape().extraBackupHost() ? Message.of("title.with-backups", title(plan)) : title(plan),
				machines, entry);
	}

	private static Message title(ClusterPlan plan) {
		if (plan.shape().single()) {
			return Message.of(plan.hasStandbyServer() ? "title.two-servers" : "title.one-server");
		}
		Design design = plan.shape().design();
		int hosts = plan.hosts().size();
		if (plan.shape().nodes().hasWitness()) {
			return Message.of((design == Design.FULL) ? "title.full-witness" : "title.simple-witness", hosts - 1);
		}
		return Message.of((design == Design.FULL) ? "title.full-hosts" : "title.simple-hosts", hosts);
	}

}
