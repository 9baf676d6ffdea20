package dev.pghaadvisor.advice;

import java.util.Optional;

import dev.pghaadvisor.advice.layout.AllowedLayouts;
import dev.pghaadvisor.advice.layout.Candidate;
import dev.pghaadvisor.advice.layout.DecisionReason;
import dev.pghaadvisor.advice.layout.Subject;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Settings;

/** The cluster that a report compares its own with. */
final class OtherDesign {

	private OtherDesign() {
	}

	/**
	 * Returns empty if the other design can't work.
	 * @param others the rules' settings for that design
	 */
	static Optional<Assessment> of(Assessment cluster, Settings others, TradeOffs tradeOffs) {
		Shape own = cluster.shape();
		Topology ruled = others.value(Footprint.CHOICE).nodes();
		if (own.single() || ruled.single() || ruled.design() == own.design()) {
			return Optional.empty();
		}
		boolean ownHosts = tradeOffs.now().decision(Subject.MACHINES).cause() instanceof DecisionReason.ByRequest;
		Optional<Candidate> linked = ownHosts ? Optional.empty() : tradeOffs.inDesign(ruled.design());
		if (linked.isPresent()) {
			return linked.filter((trial) -> !trial.nodes().single()).map((trial) -> asLinked(cluster, trial.sketch()));
		}
		// Without a link to follow, only HAProxy is added or removed.
		Topology nodes = (own.design() == Design.FULL) ? own.nodes().withoutProxies()
				: own.nodes().withProxies(ruled.dedicated(Role.HAPROXY));
		ClientAccess entry = others.value(ClientAccess.CHOICE);
		if (entry == ClientAccess.KEEPALIVED && nodes.dedicated(Role.HAPROXY) == 0
				&& cluster.plan().advice().answers().is("network", "routed")) {
			return Optional.empty();
		}
		return Optional.of(assess(cluster, nodes, others, cluster.facts().synchronous(), own.addOns()));
	}

	/** The link keeps the hosts that the user has entered. */
	private static Assessment asLinked(Assessment cluster, ClusterPlan linked) {
		Topology nodes = linked.shape().nodes();
		if (!cluster.plan().inventory().isExample()) {
			nodes = AllowedLayouts.forHosts(linked.advice(), nodes.design(), nodes, cluster.plan().hosts().size())
				.orElse(nodes);
		}
		// With other hosts, the backups can move to a witness.
		AddOns addOns = (nodes.equals(linked.shape().nodes()) ? linked.shape() : cluster.shape()).addOns();
		return assess(cluster, nodes, linked.advice().settings(), linked.synchronous(), addOns);
	}

	private static Assessment assess(Assessment cluster, Topology nodes, Settings settings, Synchronous mode,
			AddOns addOns) {
		Shape own = cluster.shape();
		Shape shape = new Shape(nodes, settings.value(ClientAccess.CHOICE), own.platform(), own.placement(), addOns);
		return cluster.on(ClusterFacts.of(shape, PatroniTimers.of(settings), mode,
				settings.value(PostgresSettings.REPLICATION_TIMEOUT), cluster.facts().probes()));
	}

}
