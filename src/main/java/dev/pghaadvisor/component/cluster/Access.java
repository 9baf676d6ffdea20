package dev.pghaadvisor.component.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Cluster;
import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.HbaRule;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.inventory.DatabaseRole;
import dev.pghaadvisor.plan.inventory.ImportedRole;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.shape.Role;

/**
 * Roles and databases other than the application's own. Roles can be added to any
 * cluster, and the README explains how.
 */
public final class Access extends Component {

	public Access() {
		super("access", Phase.OPTION);
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		DatabaseRoles roles = new DatabaseRoles(host.plan().inventory());
		// Any database host can become the leader.
		if (host.is(Role.POSTGRESQL) && roles.managed()) {
			files.file("/etc/pg-ha/roles.yml", "roles", Map.of("roles", roles));
			if (!roles.none()) {
				files.secret("/etc/pg-ha/role_passwords", "root", "root", "0600");
			}
			files.program("/usr/local/sbin/pg-ha-roles", "roles").programSettings("settings");
		}
	}

	@Override
	public List<HbaRule> access(ClusterPlan plan) {
		List<HbaRule> rules = new ArrayList<>();
		for (DatabaseRole role : plan.inventory().databaseRoles()) {
			rules.add(HbaRule.databaseRole(role, "127.0.0.1/32",
					(plan.shape().platform().installed() ? "verify.yml uses this rule" : "Use this rule")
							+ " to check that " + role.name() + " can connect."));
			if (plan.haproxy() != null) {
				for (Host host : plan.with(Role.HAPROXY)) {
					rules.add(HbaRule.databaseRole(role, host.address() + "/32",
							role.name() + " connects through HAProxy on " + host.name() + "."));
				}
			}
			else {
				for (Cidr network : plan.subnets().of(role)) {
					rules.add(HbaRule.databaseRole(role, network.toString(),
							role.name() + " connects from this network."));
				}
			}
		}
		for (ImportedRole role : plan.inventory().importedRoles()) {
			Stream<String> sources = (plan.haproxy() != null)
					? plan.with(Role.HAPROXY).stream().map((host) -> host.address() + "/32")
					: plan.subnets().application().stream().map(Cidr::toString);
			sources.forEach((source) -> rules.add(new HbaRule("host", String.join(",", role.databases()),
					role.name().value(), source, HbaRule.MD5_OR_SCRAM, role.name()
							+ " was imported. This method uses SCRAM, unless the role still has an MD5 password.")));
		}
		return rules;
	}

	@Override
	public boolean needsPlays(Cluster cluster) {
		return new DatabaseRoles(cluster.plan().inventory()).managed();
	}

}
