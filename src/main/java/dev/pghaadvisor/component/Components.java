package dev.pghaadvisor.component;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.bundle.Bundles;
import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.Fingerprint;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.component.addons.BackupServer;
import dev.pghaadvisor.component.addons.BackupVersions;
import dev.pghaadvisor.component.addons.Backups;
import dev.pghaadvisor.component.addons.Extensions;
import dev.pghaadvisor.component.addons.Monitoring;
import dev.pghaadvisor.component.addons.Reporting;
import dev.pghaadvisor.component.addons.StandbyCluster;
import dev.pghaadvisor.component.cluster.Access;
import dev.pghaadvisor.component.cluster.Divergence;
import dev.pghaadvisor.component.cluster.Etcd;
import dev.pghaadvisor.component.cluster.EtcdYield;
import dev.pghaadvisor.component.cluster.ExistingEtcd;
import dev.pghaadvisor.component.cluster.LogicalSlots;
import dev.pghaadvisor.component.cluster.OneMember;
import dev.pghaadvisor.component.cluster.OwnSettings;
import dev.pghaadvisor.component.cluster.PatroniWatchdog;
import dev.pghaadvisor.component.cluster.StrictLimits;
import dev.pghaadvisor.component.cluster.patroni.Patroni;
import dev.pghaadvisor.component.cluster.patroni.SuggestedHardware;
import dev.pghaadvisor.component.entry.Haproxy;
import dev.pghaadvisor.component.entry.Keepalived;
import dev.pghaadvisor.component.entry.LoadBalancer;
import dev.pghaadvisor.component.entry.Pooler;
import dev.pghaadvisor.component.operations.Importing;
import dev.pghaadvisor.component.operations.Reshape;
import dev.pghaadvisor.component.operations.Switchover;
import dev.pghaadvisor.component.operations.Upgrades;
import dev.pghaadvisor.component.system.BaseSystem;
import dev.pghaadvisor.component.system.Logs;
import dev.pghaadvisor.component.system.Packages;
import dev.pghaadvisor.component.system.Sandbox;
import dev.pghaadvisor.component.system.Tls;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.Part;
import dev.pghaadvisor.plan.inventory.Hardware;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.text.Message;

/** Lists all components, and builds plans and bundles from them. */
public final class Components {

	/** Ordered from client to database. */
	private static final List<Component> ALL = List.of(new BaseSystem(), new Tls(), new LoadBalancer(), new Haproxy(),
			new Access(), new Patroni(), new Etcd(), new EtcdYield(), new Divergence(), new StrictLimits(),
			new Keepalived(), new Logs(), new Sandbox(), new PatroniWatchdog(), new Pooler(), new Monitoring(),
			new Backups(), new BackupVersions(), new BackupServer(), new Reporting(), new Extensions(),
			new LogicalSlots(), new OwnSettings(), new Packages(), new Upgrades(), new Switchover(), new Reshape(),
			new OneMember(), new Importing(), new ExistingEtcd(), new StandbyCluster());

	private Components() {
	}

	/** Every component that a plan can include. */
	public static List<Part> all() {
		return List.copyOf(ALL);
	}

	/**
	 * Plans the recommended cluster on the inventory's hosts.
	 * @throws IllegalArgumentException if the advice is blocked or the inventory was read
	 * for a different cluster shape
	 * @throws dev.pghaadvisor.plan.BrokenInvariantException if rule files set conflicting
	 * values
	 */
	public static ClusterPlan plan(Advice advice, Inventory inventory) {
		return plan(advice, Shape.of(advice), inventory);
	}

	/** Plans a cluster of any shape, with the advice's settings. */
	public static ClusterPlan plan(Advice advice, Shape shape, Inventory inventory) {
		return ClusterPlan.of(advice, shape, inventory, all());
	}

	/**
	 * Generates all the files in a plan's bundle reproducibly.
	 * @param documents additional top-level files by name, such as report.html
	 * @throws IllegalArgumentException if a document's name is not a plain file name or
	 * is already in use
	 */
	public static Bundle bundle(ClusterPlan plan, Map<String, byte[]> documents) {
		return Bundles.of(plan, ALL, documents);
	}

	/** Generates the laptop demo of a plan that suits containers. */
	public static Bundle demo(ClusterPlan plan, List<Message> differences, Map<Scenario, Message> forecasts) {
		return Bundles.demo(plan, ALL, differences, forecasts);
	}

	/** The host files in a plan's bundle. */
	public static List<BundleFile> forHosts(ClusterPlan plan) {
		return Bundles.forHosts(plan, ALL);
	}

	/** The text of each host file, by path. */
	public static Map<String, String> hostTexts(ClusterPlan plan) {
		return Bundles.hostTexts(plan, ALL);
	}

	/** A host's files, including the secrets that prepare.sh creates for it. */
	public static HostFiles filesOf(ClusterPlan plan, Host host) {
		return Bundles.filesOf(plan, host, ALL);
	}

	/** Returns the {@link Fingerprint} of a plan's files. */
	public static String fingerprint(ClusterPlan plan) {
		return Fingerprint.of(plan, ALL);
	}

	/** The host size that suits the answers. */
	public static Hardware hardware(Advice advice, Optional<Integer> databaseGb) {
		return SuggestedHardware.of(advice, databaseGb);
	}

}
