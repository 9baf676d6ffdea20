package dev.pghaadvisor.lab.drill;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import dev.pghaadvisor.lab.client.Applications;
import dev.pghaadvisor.lab.client.BackgroundLoad;
import dev.pghaadvisor.lab.client.ClientEndpoint;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import org.jspecify.annotations.Nullable;

/** Sets up a deployed cluster for drills and resolves their target hosts. */
public final class Stage implements AutoCloseable {

	private final ClusterPlan plan;

	private final ClientEndpoint endpoint;

	private final Applications applications;

	private final RunningCluster cluster;

	private final DrillClients clients;

	private final FaultInjector faults;

	private final Function<BackgroundLoad.Size, BackgroundLoad> loader;

	private @Nullable BackgroundLoad load;

	private Stage(Servers servers, ClusterPlan plan, ClientEndpoint endpoint, Applications applications,
			String password) {
		this.endpoint = endpoint;
		this.plan = plan;
		this.applications = applications;
		this.cluster = new RunningCluster(servers, plan, applications);
		this.loader = (size) -> BackgroundLoad.start(servers, plan, endpoint, password, size);
		this.clients = new DrillClients(servers, plan, this.cluster, endpoint, password);
		this.faults = new FaultInjector(servers, plan, this.cluster, this.clients);
	}

	/** Starts the applications and waits until their requests succeed. */
	public static Stage set(Servers servers, ClusterPlan plan, String password) {
		ClientEndpoint endpoint = ClientEndpoint.open(servers, plan);
		Stage stage = new Stage(servers, plan, endpoint, Applications.start(servers, plan, endpoint, password),
				password);
		stage.cluster.mustBecome(stage.applications::write, 120, "the applications write");
		return stage;
	}

	/** Loads data and adds background traffic to all later drills. */
	public void keepBusy(BackgroundLoad.Size size) {
		this.load = this.loader.apply(size);
		// Otherwise the first crash would replay the whole bulk load, which isn't the
		// traffic under test.
		this.cluster.mustBecome(this.cluster::healthy, 300, "the replicas follow after the bulk load");
		for (String name : this.cluster.names(Role.POSTGRESQL)) {
			this.cluster.in(name, "runuser -u postgres -- psql -XAtqc CHECKPOINT");
		}
	}

	/** Returns whether the cluster is healthy and any background traffic is flowing. */
	boolean ready() {
		return this.cluster.healthy() && (this.load == null || this.load.commits());
	}

	public ClusterPlan plan() {
		return this.plan;
	}

	Applications applications() {
		return this.applications;
	}

	public RunningCluster cluster() {
		return this.cluster;
	}

	DrillClients clients() {
		return this.clients;
	}

	FaultInjector faults() {
		return this.faults;
	}

	/** The hosts that currently match each target. */
	Map<Target, List<String>> cast() {
		Map<Target, List<String>> cast = new EnumMap<>(Target.class);
		String leader = this.cluster.leader();
		cast.put(Target.LEADER, List.of(leader));
		this.cluster.mustBecome(this.cluster::healthy, 120, "one member leads and the others follow");
		// With only two database hosts, there is no synchronous standby until Patroni's
		// next loop.
		// Under load, a replica can lag again between two questions, so the first answer
		// counts.
		cast.put(Target.REPLICA, List.of(this.cluster.ask(leader,
				"for try in $(seq 60); do pg-ha-cluster candidate 2>/dev/null && exit; sleep 1; done; pg-ha-cluster candidate")));
		List<String> every = this.plan.hosts().stream().map((host) -> host.name().value()).toList();
		cast.put(Target.EVERY_HOST, every);
		cast.put(Target.EVERY_OTHER_HOST, every.stream().filter((name) -> !name.equals(leader)).toList());
		cast.put(Target.CLIENT, List.of("client"));
		cast.put(Target.WITNESS,
				this.plan.hosts()
					.stream()
					.filter((host) -> this.plan.shape().nodes().hasWitness() && !host.has(Role.POSTGRESQL))
					.map((host) -> host.name().value())
					.toList());
		cast.put(Target.LEADER_SITE,
				this.plan.hosts()
					.stream()
					.filter((host) -> this.plan.site(host) != null
							&& Objects.equals(this.plan.site(host), this.plan.site(this.plan.host(leader))))
					.map((host) -> host.name().value())
					.toList());
		List<String> members = this.cluster.names(Role.ETCD);
		String etcdLeader = this.cluster.etcdLeader().orElse(members.get(0));
		cast.put(Target.ETCD_LEADER, List.of(etcdLeader));
		List<String> most = new ArrayList<>(List.of(etcdLeader));
		members.stream().filter((name) -> !name.equals(etcdLeader)).limit(members.size() / 2).forEach(most::add);
		cast.put(Target.MOST_OF_ETCD, most);
		cast.put(Target.WAY_IN, (this.plan.shape().entry() != ClientAccess.KEEPALIVED) ? List.of()
				: List.of(this.cluster.holder().orElseThrow(() -> new IllegalStateException("No host has the VIP"))));
		List<String> wayIn = cast.get(Target.WAY_IN);
		cast.put(Target.WAY_IN_OR_REPLICA,
				(wayIn.isEmpty() || wayIn.contains(leader)) ? cast.get(Target.REPLICA) : wayIn);
		return cast;
	}

	/** Resolves a target that is assigned on first use. */
	List<String> next(Target target) {
		return switch (target) {
			case NEXT_LEADER -> List.of(this.cluster.writable());
			case NEXT_ETCD_LEADER -> {
				this.cluster.mustBecome(() -> this.cluster.etcdLeader().isPresent(), 30, "etcd has a leader");
				yield List.of(this.cluster.etcdLeader().orElseThrow());
			}
			case CURRENT_LEADER, CURRENT_ETCD_LEADER, LEADER, REPLICA, WITNESS, LEADER_SITE, WAY_IN, WAY_IN_OR_REPLICA,
					ETCD_LEADER, MOST_OF_ETCD, EVERY_HOST, EVERY_OTHER_HOST, CLIENT ->
				throw new IllegalStateException(target + " is not one that is looked up once");
		};
	}

	public static void pause(double seconds) {
		try {
			Thread.sleep(Math.max(0, Math.round(seconds * 1000)));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted", ex);
		}
	}

	@Override
	public void close() {
		if (this.load != null) {
			this.load.close();
		}
		this.clients.dismiss();
		this.applications.close();
		this.endpoint.close();
		this.cluster.stopWatchingAll();
	}

}
