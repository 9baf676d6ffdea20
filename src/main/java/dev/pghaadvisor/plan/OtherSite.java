package dev.pghaadvisor.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

import dev.pghaadvisor.plan.inventory.HostEntry;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.inventory.Site;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.plan.shape.StandbySize;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * The cluster in the other site, or on the other of two servers. Either cluster can lead,
 * so each is the other's counterpart.
 *
 * @param own the plan of this cluster
 * @param inventory the other cluster's hosts
 */
public record OtherSite(ClusterPlan own, Shape shape, Inventory inventory) {

	/** The slot on the leading cluster that keeps WAL for the other. */
	public static final String SLOT = "other_site";

	/** The second cluster's folder in the bundle. */
	public static final String FOLDER = "second";

	/** Returns empty unless the bundle has the files of both clusters. */
	public static Optional<OtherSite> of(ClusterPlan plan) {
		return Optional.ofNullable(plan.secondSite())
			.map((site) -> new OtherSite(plan, site.shape(), site.inventory()));
	}

	static @Nullable Site find(Settings settings, Shape shape, Inventory inventory) {
		return (settings.value(Standby.CHOICE) != Standby.NONE && isPossible(shape))
				? inventory.otherSite(shape, settings.value(StandbySize.CHOICE)).orElse(null) : null;
	}

	/** Returns whether there is a standby that outlives the first site. */
	public static boolean isInAnotherSite(ClusterPlan plan) {
		return of(plan).isPresent() && !plan.advice().answers().is("sites", "one");
	}

	public static boolean isWanted(ClusterPlan plan) {
		return plan.advice().settings().value(Standby.CHOICE) != Standby.NONE;
	}

	/** The second cluster needs its own etcd. */
	public static boolean isPossible(Shape shape) {
		return shape.platform().installed() && !shape.hasExistingEtcd();
	}

	public ClusterPlan plan() {
		return plan(this.own.parts());
	}

	/** See {@link ClusterPlan#sketch}. */
	public ClusterPlan sketch() {
		return plan(List.of());
	}

	private ClusterPlan plan(List<Part> parts) {
		return ClusterPlan.of(
				FailoverLimits.withFewerReplicas(this.own, this.shape, Message.of("setting.fewer-replicas")),
				this.shape, this.inventory, parts);
	}

	/** Returns whether one backup host keeps the repositories of both clusters. */
	public boolean sharesBackupHost() {
		return this.inventory.backupHost().isPresent()
				&& this.inventory.backupHost().equals(this.own.inventory().backupHost());
	}

	/** The machines that only the other cluster has. */
	public List<Host> machines() {
		List<Host> machines = ClusterPlan.hosts(this.shape, this.inventory);
		this.inventory.backupHost()
			.filter((host) -> !sharesBackupHost())
			.ifPresent((host) -> machines.add(new Host(host.name(), host.address(), Set.of(Role.PGBACKREST))));
		return machines;
	}

	/** This site's nodes if the first site had other ones. A mirrored site follows it. */
	public Topology beside(Topology first) {
		return this.shape.nodes().equals(this.own.shape().nodes()) ? first : this.shape.nodes();
	}

	/** The number of backup hosts of both clusters. */
	public int backupHosts() {
		return this.inventory.backupHost().isEmpty() ? 0 : sharesBackupHost() ? 1 : 2;
	}

	/** The number of machines of both clusters. */
	public int total() {
		return this.own.hosts().size() + this.shape.nodes().hosts() + backupHosts();
	}

	/** The number of services of both clusters. */
	public int services() {
		return this.own.shape().services() + this.shape.services() - (sharesBackupHost() ? 1 : 0);
	}

	/** Lets the other cluster reach this one's backup host. */
	public InboundRule toBackupHost() {
		return new InboundRule("tcp", Ports.PGBACKREST, false, addresses(), Message.of("port.backups"));
	}

	/** The other cluster's database hosts. */
	public List<HostEntry> databases() {
		return IntStream.range(0, this.shape.nodes().hosts())
			.filter((index) -> this.shape.nodes().roles().get(index).contains(Role.POSTGRESQL))
			.mapToObj(this.inventory.hosts()::get)
			.toList();
	}

	public List<String> addresses() {
		return databases().stream().map((host) -> host.address().value()).toList();
	}

	/** What a database host must accept besides its own cluster's connections. */
	public List<InboundRule> inbound() {
		List<InboundRule> rules = new ArrayList<>(List.of(
				new InboundRule("tcp", Ports.POSTGRESQL, false, addresses(), Message.of("port.other-replication")),
				new InboundRule("tcp", Ports.PATRONI, false, addresses(), Message.of("port.other-checks"))));
		this.own.inventory()
			.backupHost()
			.ifPresent((host) -> rules.add(new InboundRule("tcp", Ports.PATRONI, false, List.of(host.address().value()),
					Message.of("port.backup-checks"))));
		return rules;
	}

}
