package dev.pghaadvisor.advice.intent;

import java.util.List;

import dev.pghaadvisor.plan.inventory.Built;
import org.jspecify.annotations.Nullable;

/**
 * All that a request says about its layout.
 *
 * @param hosts the cluster's hosts, without the backup host
 * @param existingEtcd whether the request names an etcd that the bundle doesn't install
 * @param asksForHaproxy whether the request calls its design full, for a new or a running
 * cluster
 * @param running the layout of the running cluster, or null for a new one
 * @param wish the design of a new cluster, or null to take the recommended one
 * @param byPosition the roles for hosts that state none, or null if the planner chooses
 * them
 */
public record AskedLayout(List<TypedHost> hosts, boolean existingEtcd, boolean asksForHaproxy, @Nullable Built running,
		@Nullable DesignWish wish, @Nullable Built byPosition) {

	public AskedLayout {
		hosts = List.copyOf(hosts);
	}

	public boolean namesHosts() {
		return !this.hosts.isEmpty() || this.existingEtcd;
	}

	public boolean statesRoles() {
		return this.hosts.stream().anyMatch((host) -> !host.roles().isEmpty());
	}

	public AskedLayout withWish(DesignWish other) {
		return new AskedLayout(this.hosts, this.existingEtcd, this.asksForHaproxy, this.running, other,
				this.byPosition);
	}

	public AskedLayout withRunning(Built built) {
		return new AskedLayout(this.hosts, this.existingEtcd, this.asksForHaproxy, built, this.wish, this.byPosition);
	}

	public AskedLayout withRolesByPosition(Built built) {
		return new AskedLayout(this.hosts, this.existingEtcd, this.asksForHaproxy, this.running, this.wish, built);
	}

}
