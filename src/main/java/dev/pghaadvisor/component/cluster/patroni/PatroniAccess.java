package dev.pghaadvisor.component.cluster.patroni;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.HbaRule;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;

/**
 * Generates pg_hba.conf from the plan, with no trust authentication, wildcard networks or
 * remote superuser access.
 */
final class PatroniAccess {

	private PatroniAccess() {
	}

	static List<HbaRule> of(ClusterPlan plan) {
		List<HbaRule> rules = new ArrayList<>();
		rules.add(new HbaRule("local", "all", "postgres", "", "peer",
				"The superuser connects only through the socket, as the system user postgres."));
		rules.add(new HbaRule("local", "postgres", "prometheus", "", "peer",
				"Debian's PostgreSQL exporter runs as this system user. The exporter can connect once you "
						+ "create the role."));
		rules.add(new HbaRule("local", "replication", "replicator", "", "peer map=patroni",
				"Patroni uses this connection to read a replica's timeline and WAL position."));
		for (Host host : plan.with(Role.POSTGRESQL)) {
			rules.add(new HbaRule("host", "replication", "replicator", host.address() + "/32", HbaRule.SCRAM,
					host.name() + " replicates from this host whenever this host is the leader."));
		}
		for (Host host : plan.with(Role.POSTGRESQL)) {
			rules.add(new HbaRule("host", "postgres", "rewind_user", host.address() + "/32", HbaRule.SCRAM,
					host.name() + " runs pg_rewind against this host after losing leadership."));
		}
		if (plan.haproxy() == null) {
			applications(plan, rules);
		}
		return List.copyOf(rules);
	}

	/** Rules for applications that connect to PostgreSQL directly. */
	private static void applications(ClusterPlan plan, List<HbaRule> rules) {
		for (Host host : plan.with(Role.POSTGRESQL)) {
			rules.add(
					HbaRule.application(plan.inventory(), host.address() + "/32",
							(plan.shape().platform().installed() ? "verify.yml and drill.yml connect"
									: "Your checks can connect") + " as the application user from " + host.name()
									+ "."));
		}
		if (plan.shape().entry() == ClientAccess.KEEPALIVED) {
			rules.add(HbaRule.application(plan.inventory(), plan.inventory().vip().address() + "/32",
					"When the leader connects to the VIP, the source address is also the VIP."));
		}
		List<Cidr> applications = plan.inventory().applicationCidrs();
		for (Cidr network : plan.subnets().application()) {
			rules.add(HbaRule.application(plan.inventory(), network.toString(),
					applications.contains(network) ? "Applications connect from this network."
							: "The load balancer connects from this network on behalf of applications."));
		}
	}

}
