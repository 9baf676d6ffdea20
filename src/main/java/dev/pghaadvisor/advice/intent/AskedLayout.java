package dev.pghaadvisor.advice.intent;

import java.util.List;

import dev.pghaadvisor.plan.inventory.Built;
import org.jspecify.annotations.Nullable;

/**
 * All that a request says about its layout.
 *
 * @param hosts the cluster's hosts, without the backup host
 * @param existingEtcd whether the request names an etcd that the bundle doesn't install
 * @param running the layout of the running cluster, or null for a new one
 * @param saysFull whether the request calls its design full
 * @param wantsAdvice whether hosts without roles get today's layouts
 */
public record AskedLayout(List<TypedHost> hosts, boolean existingEtcd, @Nullable Built running, DesignWish wish,
		boolean saysFull, boolean wantsAdvice) {

	public AskedLayout {
		hosts = List.copyOf(hosts);
	}

	public boolean statesRoles() {
		return this.hosts.stream().anyMatch((host) -> !host.roles().isEmpty());
	}

	public AskedLayout with(DesignWish other) {
		return new AskedLayout(this.hosts, this.existingEtcd, this.running, other, this.saysFull, this.wantsAdvice);
	}

	public AskedLayout with(Built built) {
		return new AskedLayout(this.hosts, this.existingEtcd, built, this.wish, this.saysFull, this.wantsAdvice);
	}

}
