package dev.pghaadvisor.report;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.advice.DesignForecast;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Messages;

/**
 * Compares the two designs side by side. Fault tolerance is calculated from the quorum
 * sizes. The benefits listed for the full design were measured in drills.
 */
final class Sides {

	private Sides() {
	}

	static List<ReportView.Side> of(Recommendation recommendation) {
		ClusterPlan plan = recommendation.plan();
		if (plan == null) {
			return List.of();
		}
		Design recommended = plan.shape().design();
		Design other = recommended.other();
		List<ReportView.Side> sides = new ArrayList<>();
		for (Design design : List.of(recommended, other)) {
			recommendation.designForecast(design)
				.ifPresent((designForecast) -> sides.add(side(designForecast, design == recommended, plan)));
		}
		return sides;
	}

	private static ReportView.Side side(DesignForecast designForecast, boolean recommended, ClusterPlan plan) {
		if (plan.shape().single()) {
			return new OneServer(plan).side(designForecast.forecasts().stream().map(Sides::outage).toList());
		}
		Synchronous synchronous = plan.synchronous();
		Design design = designForecast.shape().design();
		Nodes nodes = designForecast.shape().nodes();
		ClientAccess entry = designForecast.shape().entry();
		List<String> measured = designForecast.measured();
		List<Outage> outages = designForecast.forecasts().stream().map(Sides::outage).toList();
		String quorum = (synchronous.strict() && nodes.survivesTwo() && designForecast.shape().candidates() < 4)
				? Messages.text("side.no-standby")
				: (nodes.survivesTwo() || !nodes.has(Role.ETCD)) ? "A database host failing while etcd has no majority"
						: "Two hosts failing together, because etcd also loses its majority";
		return switch (design) {
			case SIMPLE ->
				new ReportView.Side(design.id(), Wording.title(design, entry), recommended, nodes.hosts(),
						parts(nodes, entry), Wording.entryPoint(design, entry),
						survives(designForecast.shape(), synchronous), List.of(quorum),
						entry.balanced() ? List.of("Fewest machines and components", "No proxy to maintain")
								: List.of("Fewest machines and components",
										"PostgreSQL sees the clients' real addresses", "No extra hop to the database"),
						outages, measured);
			case FULL -> new ReportView.Side(design.id(), Wording.title(design, entry), recommended, nodes.hosts(),
					parts(nodes, entry), Wording.entryPoint(design, entry),
					survives(designForecast.shape(), synchronous),
					List.of("All HAProxy hosts failing: the data is safe, but applications can't connect", quorum),
					List.of(Messages.text("side.closes"),
							(designForecast.shape().candidates() > 2) ? "Reads from replicas continue during a failover"
									: "A separate port for reads",
							"Routing doesn't depend on the entry point"),
					outages, measured);
		};
	}

	private static List<String> parts(Nodes nodes, ClientAccess entry) {
		boolean full = nodes.design() == Design.FULL;
		List<String> parts = new ArrayList<>();
		parts.add("PostgreSQL and Patroni on %d hosts".formatted(nodes.databases()));
		parts.add(etcd(nodes));
		List<String> front = new ArrayList<>();
		if (full) {
			front.add("HAProxy");
		}
		if (entry == ClientAccess.KEEPALIVED) {
			front.add("Keepalived");
		}
		if (!front.isEmpty()) {
			parts.add(String.join(" and ", front) + ((nodes.dedicated(Role.HAPROXY) > 0)
					? " on %d dedicated hosts".formatted(nodes.dedicated(Role.HAPROXY))
					: (full && nodes.roles()
						.stream()
						.anyMatch((host) -> host.contains(Role.POSTGRESQL) && !host.contains(Role.HAPROXY)))
								? " on some of the database hosts" : " on the database hosts"));
		}
		if (entry != ClientAccess.KEEPALIVED) {
			parts.add(outside(entry));
		}
		return parts;
	}

	static String etcd(Nodes nodes) {
		int shared = nodes.etcdMembers() - nodes.dedicated(Role.ETCD);
		if (shared == 0) {
			return nodes.has(Role.ETCD) ? "etcd on %d dedicated hosts".formatted(nodes.dedicated(Role.ETCD))
					: "Your existing etcd";
		}
		if (shared == nodes.databases() && nodes.dedicated(Role.ETCD) <= 1) {
			return (nodes.hasWitness() ? "etcd on the same %d hosts and on a small witness"
					: "etcd on the same %d hosts")
				.formatted(shared);
		}
		return "etcd on %d hosts, including %d of the database hosts".formatted(nodes.etcdMembers(), shared);
	}

	/** Describes a footprint in a few words. */
	static String size(Footprint footprint) {
		return switch (footprint) {
			case SIMPLE_1 -> "One server";
			case SIMPLE_2W -> "Simple, two hosts and a witness";
			case SIMPLE_3 -> "Simple, three hosts";
			case SIMPLE_6 -> "Simple, six hosts";
			case SIMPLE_4W -> "Simple, four hosts and a witness";
			case FULL_4W -> "Full, four hosts and a witness";
			case FULL_2W -> "Full, two hosts and a witness";
			case FULL_3 -> "Full, three hosts";
			case FULL_5 -> "Full, five hosts";
			case FULL_8 -> "Full, eight hosts";
		};
	}

	/** Describes an external entry point: a load balancer or multi-host drivers. */
	private static String outside(ClientAccess entry) {
		return entry.balanced() ? "A load balancer, which isn't part of the bundle" : "Drivers with a list of hosts";
	}

	static List<String> survives(Shape shape, Synchronous synchronous) {
		Nodes nodes = shape.nodes();
		if (synchronous.strict() && shape.candidates() == 2) {
			return List.of(nodes.hasWitness() ? "The failure of the witness" : "The failure of the reporting replica");
		}
		List<String> survives = new ArrayList<>(List.of("Any single host failure",
				"The loss of etcd quorum while all database hosts are reachable (failsafe mode)"));
		if (shape.placement() == Placement.THREE_SITES && !(synchronous.strict() && shape.hasReportingReplica())) {
			survives.add("The failure of any one site, or of the connection to it");
		}
		if (nodes.databases() > 2) {
			survives.add("A database host failure, leaving two copies of the data");
		}
		if (nodes.dedicated(Role.HAPROXY) > 0) {
			survives.add("A database host failure, without moving the entry point");
		}
		if (nodes.survivesTwo() && shape.candidates() > 2 && (!synchronous.strict() || shape.candidates() > 3)) {
			survives.add((!synchronous.on() || synchronous
				.nodeCount() == 2) ? "Any two database hosts failing together" : synchronous.quorum()
						? Messages.text("side.two-replicas")
						: "Two database hosts failing together, unless they are the leader and its synchronous standby");
		}
		return survives;
	}

	private static Outage outage(Forecast forecast) {
		return new Outage(forecast.scenario().id(), forecast.scenario().title(), forecast.best(), forecast.expected(),
				forecast.worst(), forecast.unbounded(), forecast.clientSees(), forecast.how(), forecast.evidence(),
				forecast.recording(),
				forecast.runs()
					.stream()
					.map((run) -> new Outage.Run(run.client(), run.outageSeconds(), run.lostWrites(), run.saw()))
					.toList(),
				forecast.lanes()
					.stream()
					.map((lane) -> new Outage.Expected(lane.client(), lane.lane().toString()))
					.toList());
	}

}
