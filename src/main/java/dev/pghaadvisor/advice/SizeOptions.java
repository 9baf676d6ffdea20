package dev.pghaadvisor.advice;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.layout.AllowedLayouts;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.outage.ClusterFacts;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.HostFailures;
import dev.pghaadvisor.plan.shape.HostsAvailable;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Settings;

/** All sizes that fit the answers, smallest first. */
final class SizeOptions {

	private SizeOptions() {
	}

	/**
	 * @param others the settings for the other design
	 */
	static List<Assessment> of(Assessment cluster, Settings others) {
		ClusterPlan plan = cluster.plan();
		Advice advice = plan.advice();
		Shape chosen = plan.shape();
		HostsAvailable limit = advice.answers().get(HostsAvailable.CHOICE);
		Stream<Topology> presets = AllowedLayouts.ALL.stream()
			.filter((nodes) -> !chosen.single() && nodes.preset().filter(limit::allow).isPresent()
					&& AllowedLayouts.suits(nodes, advice) && keepsWriting(nodes, plan));
		// Few presets survive two failures.
		Stream<Topology> more = AllowedLayouts.within(advice.answers(), chosen.design(), limit.most())
			.filter((nodes) -> advice.answers().is("host-failures", "two")
					&& nodes.databases() == chosen.nodes().databases() && nodes.hosts() > chosen.nodes().hosts()
					&& nodes.survivesTwo() && keepsWriting(nodes, plan));
		return Stream.concat(Stream.concat(presets, more), Stream.of(chosen.nodes()))
			.distinct()

			.map((nodes) -> sizeOption(nodes, cluster,
					(nodes.design() == advice.design()) ? advice.settings() : others))
			.sorted(Comparator.comparing((Assessment size) -> size.shape().nodes().hosts())
				.thenComparing((size) -> size.shape().services()))
			.toList();
	}

	private static Assessment sizeOption(Topology nodes, Assessment cluster, Settings settings) {
		if (nodes.equals(cluster.shape().nodes())) {
			return cluster;
		}
		Shape shape = new Shape(nodes, settings.value(ClientAccess.CHOICE), Platform.of(settings),
				settings.value(Placement.CHOICE), AddOns.of(settings));
		return cluster
			.on(ClusterFacts.of(shape.with(cluster.shape().platform().kind()), settings, cluster.facts().probes()));
	}

	/**
	 * After the failures that the user named, a proxy must be left, and for strict mode
	 * or quorum commit a standby.
	 */
	private static boolean keepsWriting(Topology nodes, ClusterPlan plan) {
		int failed = (plan.advice().answers().get(HostFailures.CHOICE) == HostFailures.TWO) ? 2 : 1;
		return nodes.dedicated(Role.HAPROXY) != failed
				&& (!(plan.synchronous().strict() || plan.synchronous().quorum()) || nodes.databases() - failed > 1);
	}

}
