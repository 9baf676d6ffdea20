package dev.pghaadvisor.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.pghaadvisor.advice.DesignForecast;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.OutageBound;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.shape.Balancer;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Messages;

/**
 * Compares both designs on the same rows, for one set of answers. The first four rows are
 * the reasons for HAProxy in the article (see docs/sources.md).
 */
final class Contrasts {

	private Contrasts() {
	}

	static List<ReportView.Contrast> of(Recommendation recommendation) {
		ClusterPlan plan = recommendation.plan();
		if (plan == null || plan.shape().single()) {
			return List.of();
		}
		List<DesignForecast> designs = recommendation.explanation().designForecasts();
		Map<String, Function<DesignForecast, String>> rows = new LinkedHashMap<>();
		rows.put("Separate responsibilities", (one) -> responsibilities(one.shape()));
		rows.put("Cleaner failover", (one) -> failover(one.shape()));
		rows.put("Growth", (one) -> growth(one.shape(), plan));
		rows.put("Fault isolation", (one) -> isolation(one.shape()));
		rows.put("Planned switchover", (one) -> switchover(one.shape()));
		rows.put("Hosts", (one) -> hosts(one.shape()));
		rows.put("Parts to maintain",
				(one) -> "%d services: %s".formatted(one.shape().services(), programs(one.shape())));
		rows.put(Messages.text("tile.outage"), (one) -> OutageBound.of(plan, one.forecasts()).words());
		return rows.entrySet()
			.stream()
			.map((row) -> new ReportView.Contrast(row.getKey(), designs.stream().map(row.getValue()).toList()))
			.toList();
	}

	private static String responsibilities(Shape shape) {
		if (shape.design() == Design.FULL) {
			return "HAProxy routes connections, and Patroni chooses the leader.";
		}
		return switch (shape.entry()) {
			case KEEPALIVED -> "Keepalived both holds the address and finds the leader.";
			case CLOUD_LB, EXTERNAL_LB -> "Your load balancer routes connections, and Patroni chooses the leader.";
			case MULTI_HOST, DIRECT -> "Each application's driver finds the leader.";
		};
	}

	private static String failover(Shape shape) {
		if (shape.design() == Design.FULL) {
			return "HAProxy closes sessions to a failed leader, so applications don't hang.";
		}
		return (shape.entry().balanced()) ? "Open sessions can hang, unless your load balancer closes them."
				: "Open sessions can hang until the application times out.";
	}

	private static String switchover(Shape shape) {
		if (shape.design() == Design.SIMPLE) {
			return "All connections drop once.";
		}
		String reboot = " Rebooting the old leader later drops the sessions that were open before the switchover."
				+ (shape.entryOnDatabaseHosts() ? " If clients enter through that host, all their sessions drop." : "");
		return (shape.holdsClients() ? "Pooled clients only wait."
				: "All connections drop once. With the transaction pooler, clients only wait.") + reboot;
	}

	private static String growth(Shape shape, ClusterPlan plan) {
		if (shape.design() == Design.FULL) {
			return "A second port sends reads to the replicas. " + readsInFailover(shape, plan);
		}
		if (shape.entry() == ClientAccess.MULTI_HOST) {
			return "Drivers can read from replicas, but they don't check for lag.";
		}
		return (shape.entry().balanced() && plan.balancer() != Balancer.AZURE)
				? "Your load balancer can send reads to the replicas."
				: "Applications only reach the leader. Replicas serve no reads.";
	}

	/** With two database hosts, a failover promotes the only replica. */
	private static String readsInFailover(Shape shape, ClusterPlan plan) {
		if (shape.candidates() > 2) {
			return "Reads continue during a failover.";
		}
		return Reads.of(plan).fallBack() ? "After a failover, reads go to the new leader."
				: "After a failover, reads stop until the failed host is back.";
	}

	private static String isolation(Shape shape) {

		return (shape.entryOnDatabaseHosts() ? "A failed database host can take the entry point with it."
				: "A failed database host doesn't affect the entry point.")
				+ (shape.nodes().survivesTwo() ? " etcd survives two failed database hosts."
						: shape.hasExistingEtcd() ? "" : " Two failed hosts cost etcd its majority.");
	}

	private static String hosts(Shape shape) {
		return shape.nodes().hosts() + (shape.extraBackupHost() ? " hosts + 1 for backups" : " hosts");
	}

	private static String programs(Shape shape) {
		return shape.slots()
			.stream()
			.flatMap((slot) -> slot.roles().stream())
			.distinct()
			.sorted()
			.flatMap((role) -> role.programs().stream())
			.collect(Collectors.joining(", ")) + (shape.addOns().backupHost() ? ", pgBackRest" : "");
	}

}
