package dev.pghaadvisor.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import dev.pghaadvisor.plan.inventory.HostEntry;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Standby;

/**
 * The cluster in the other site, or on the other of two servers. Either cluster can lead,
 * so each is the other's counterpart.
 *
 * @param own the plan of this cluster
 * @param inventory the other cluster's hosts
 */
public record OtherSite(ClusterPlan own, Inventory inventory) {

	/** The slot on the leading cluster that keeps WAL for the other. */
	public static final String SLOT = "other_site";

	/** The second cluster's folder in the bundle. */
	public static final String FOLDER = "second";

	/** Returns empty unless the bundle has the files of both clusters. */
	public static Optional<OtherSite> of(ClusterPlan plan) {
		return (isWanted(plan) && isPossible(plan.shape()))
				? plan.inventory().otherSite(plan.shape()).map((inventory) -> new OtherSite(plan, inventory))
				: Optional.empty();
	}

	public static boolean isWanted(ClusterPlan plan) {
		return plan.advice().settings().value(Standby.CHOICE) != Standby.NONE;
	}

	/** The second cluster has the first one's layout, and needs its own etcd. */
	public static boolean isPossible(Shape shape) {
		return shape.platform().installed() && !shape.hasExistingEtcd();
	}

	public ClusterPlan plan() {
		return ClusterPlan.of(this.own.advice(), this.own.shape(), this.inventory, this.own.parts());
	}

	/** The other cluster's database hosts. */
	public List<HostEntry> databases() {
		return IntStream.range(0, this.own.hosts().size())
			.filter((index) -> this.own.hosts().get(index).has(Role.POSTGRESQL))
			.mapToObj(this.inventory.hosts()::get)
			.toList();
	}

	public List<String> addresses() {
		return databases().stream().map((host) -> host.address().value()).toList();
	}

	/** What a database host must accept besides its own cluster's connections. */
	public List<InboundRule> inbound() {
		List<InboundRule> rules = new ArrayList<>(List.of(
				new InboundRule("tcp", Ports.POSTGRESQL, false, addresses(), "replication to the other site"),
				new InboundRule("tcp", Ports.PATRONI, false, addresses(), "the other site checks which site leads")));
		this.own.inventory()
			.backupHost()
			.ifPresent((host) -> rules.add(new InboundRule("tcp", Ports.PATRONI, false, List.of(host.address().value()),
					"the backup host checks which site leads")));
		return rules;
	}

}
