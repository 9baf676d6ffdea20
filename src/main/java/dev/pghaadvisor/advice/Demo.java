package dev.pghaadvisor.advice;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.shape.AddOns;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Placement;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.text.Message;

/**
 * The cluster that comes closest to a real one, and runs in containers on a laptop.
 *
 * @param real the recommended cluster
 */
public record Demo(ClusterPlan real) {

	private static final Platform PLATFORM = Platform.DEBIAN_13.with(BundleKind.CONFIGS);

	private static final Map<String, String> SETTINGS = Map.of("watchdog", "none", "standby", "none", "import-method",
			"none", "preload", "off", "max-connections", "100", "backup-repository", "none", "pool-mode", "none");

	private static final Map<String, Integer> HARDWARE = Map.of("databaseMemoryGb", 1, "databaseCores", 2, "walDiskGb",
			4);

	private static final Set<Scenario> EXPERIMENTS = Set.of(Scenario.LEADER_NETSPLIT, Scenario.LEADER_POWEROFF,
			Scenario.LB_POWEROFF, Scenario.SWITCHOVER);

	public ClusterPlan plan() {
		Shape shape = new Shape(nodes(), ClientAccess.KEEPALIVED, PLATFORM, Placement.TOGETHER,
				new AddOns(AddOns.Pooler.NONE, AddOns.Backups.NONE, false, this.real.shape().addOns().reporting()));
		return Components.plan(this.real.advice().overriding(SETTINGS, Message.of("demo.laptop")), shape,
				Inventory.parse(shape, HARDWARE));
	}

	private Topology nodes() {
		Shape shape = this.real.shape();
		if (shape.single()) {
			return Footprint.SIMPLE_2W.nodes();
		}
		return shape.hasExistingEtcd() ? shape.nodes().plus(3, Role.ETCD) : shape.nodes();
	}

	/** What this demo can't show, besides what no demo has. */
	public List<Message> differences() {
		Shape shape = this.real.shape();
		Map<String, Boolean> differs = new LinkedHashMap<>();
		differs.put("single", shape.single());
		differs.put("etcd", !shape.single() && shape.hasExistingEtcd());
		differs.put("entry", !shape.single() && shape.entry() != ClientAccess.KEEPALIVED);
		differs.put("sites", shape.placement() != Placement.TOGETHER
				|| this.real.advice().settings().value(Standby.CHOICE) == Standby.SITE);
		differs.put("pooler", shape.addOns().pooled());
		differs.put("platform", !shape.platform().id().equals(PLATFORM.id()));
		differs.put("extensions", this.real.advice().settings().value(PostgresSettings.PRELOAD)
				|| !this.real.inventory().ownSettings().isEmpty());
		differs.put("forecast", !hasThePagesBounds());
		return differs.keySet()
			.stream()
			.filter((key) -> differs.getOrDefault(key, false))
			.map((key) -> Message.of("demo.differs." + key))
			.toList();
	}

	public Bundle bundle() {
		return Components.demo(plan(), differences(), forecasts(hasThePagesBounds() ? this.real : plan(),
				(figures) -> Message.of("demo.outage", figures.usually(), figures.atMost())));
	}

	private boolean hasThePagesBounds() {
		return forecasts(plan(), OutageFigures::atMost).equals(forecasts(this.real, OutageFigures::atMost));
	}

	/** The experiments' outages, from the figures that the pages show for this plan. */
	private static Map<Scenario, Message> forecasts(ClusterPlan plan, Function<OutageFigures, Message> words) {
		Assessment cluster = Assessment.of(plan);
		return cluster.forecasts()
			.stream()
			.filter((forecast) -> EXPERIMENTS.contains(forecast.scenario()))
			.collect(Collectors.toMap(Forecast::scenario, (forecast) -> forecast.unbounded()
					? Message.of("demo.until-undone") : words.apply(OutageFigures.of(forecast, cluster))));
	}

}
