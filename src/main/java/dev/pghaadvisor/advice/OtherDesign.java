package dev.pghaadvisor.advice;

import java.util.Optional;

import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.ClusterFacts;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Settings;

/**
 * The same databases and etcd members with or without HAProxy, so that a comparison shows
 * only what HAProxy changes.
 */
final class OtherDesign {

	private OtherDesign() {
	}

	/**
	 * Returns empty if the answers or the hosts rule that design out.
	 * @param others the rules' settings for that design
	 */
	static Optional<Assessment> of(Assessment cluster, Settings others) {
		Shape own = cluster.shape();
		Nodes ruled = others.value(Footprint.CHOICE).nodes();
		if (own.single() || ruled.single() || ruled.design() == own.design()) {
			return Optional.empty();
		}
		Nodes nodes = (own.design() == Design.FULL) ? own.nodes().withoutProxies()
				: own.nodes().withProxies(ruled.dedicated(Role.HAPROXY));
		Shape shape = new Shape(nodes, others.value(ClientAccess.CHOICE), own.platform(), own.placement(),
				own.addOns());
		ClusterFacts facts = cluster.facts();
		return Optional.of(cluster.on(ClusterFacts.of(shape, PatroniTimers.of(others), facts.synchronous(),
				others.value(PostgresSettings.REPLICATION_TIMEOUT), facts.probes())));
	}

}
