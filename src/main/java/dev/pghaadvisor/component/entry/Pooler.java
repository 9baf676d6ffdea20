package dev.pghaadvisor.component.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Flow;
import dev.pghaadvisor.plan.Flow.Party;
import dev.pghaadvisor.plan.HbaRule;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.rules.Words;
import dev.pghaadvisor.text.Message;

/**
 * Runs PgBouncer on every database host, behind the same entry point as PostgreSQL.
 *
 * <p>
 * PgBouncer has its own pg_hba.conf, because PostgreSQL only sees its local connections.
 * Behind a VIP or HAProxy, a replica's pooler refuses clients. If drivers or a load
 * balancer choose the host, the pooler instead stops while its PostgreSQL is down,
 * because it would queue clients that should try the next host.
 *
 * <p>
 * Only the full design holds clients during a switchover. In the simple design,
 * connections end on the host that loses the VIP, and a session pooler can't pause at
 * all.
 */
public final class Pooler extends Component {

	/**
	 * Role that looks up password verifiers. User-defined role names can't contain a dot,
	 * so this name can't clash.
	 */
	public static final String AUTH_USER = "pooler.auth";

	private static final String SERVICE = "pgbouncer.service";

	private static final String WATCH = "pg-ha-pooler.service";

	public Pooler() {
		super("pooler", Phase.OPTION);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return shape.addOns().pooled();
	}

	@Override
	public void configure(HostView host, HostFiles.Builder files) {
		if (host.is(Role.PGBOUNCER)) {
			Map<String, Object> pools = Map.of("pools", new Pools(host.plan()));
			files.packages("pgbouncer")
				.folder("/etc/pgbouncer")
				.file("/etc/pgbouncer/pgbouncer.ini", "ini", pools)
				.file("/etc/pgbouncer/pg_hba.conf", "hba", pools)
				.file("/etc/patroni/pooler.sql", "script/setup")
				.unit("/etc/systemd/system/" + SERVICE, "script/service")
				.unit("/etc/systemd/system/pg-ha-pooler.service", "script/restart")
				.unit("/etc/systemd/system/pg-ha-pooler.path", "script/path");
		}
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (!host.is(Role.PGBOUNCER)) {
			return;
		}
		Map<String, Object> pools = Map.of("pools", new Pools(host.plan()));
		files.packages("pgbouncer")
			.file("/etc/pgbouncer/pgbouncer.ini", "ini", pools)
			.thenReload(SERVICE)
			.file("/etc/pgbouncer/pg_hba.conf", "hba", pools)
			.thenReload(SERVICE)
			.programSettings("settings")
			.daemon("/usr/local/sbin/pg-ha-pooler", "pooler_admin", WATCH)
			.dropIn("pgbouncer", "unit")
			.unit("/etc/systemd/system/" + WATCH, "watch")
			.service(SERVICE)
			.service(WATCH);
	}

	@Override
	public List<Flow> flows(Shape shape) {
		List<Flow> flows = new ArrayList<>();
		if (shape.design() == Design.SIMPLE) {
			flows.add(Flow.tcp(Party.APPLICATIONS, Party.POSTGRESQL, Ports.PGBOUNCER, Message.of("port.pooled")));
		}
		else {
			flows.add(Flow.tcp(Party.APPLICATIONS, Party.HAPROXY, Ports.HAPROXY_POOLED, Message.of("port.pooled")));
			flows.add(Flow.ofPlaybooks(Ports.HAPROXY_POOLED, Message.of("port.verify-and-drill")));
			flows.add(Flow.tcp(Party.HAPROXY, Party.POSTGRESQL, Ports.PGBOUNCER, Message.of("port.pooled")));
		}
		flows.add(Flow.tcp(Party.POSTGRESQL, Party.POSTGRESQL, Ports.PGBOUNCER, Message.of("port.other-poolers")));
		return flows;
	}

	@Override
	public Map<Role, Set<Integer>> listens(Shape shape) {
		return Map.of(Role.PGBOUNCER, Set.of(Ports.PGBOUNCER), Role.HAPROXY, Set.of(Ports.HAPROXY_POOLED));
	}

	@Override
	public List<HbaRule> access(ClusterPlan plan) {
		Pools pools = new Pools(plan);
		List<HbaRule> rules = new ArrayList<>();
		rules.add(new HbaRule("local", String.join(",", pools.authDatabases()), AUTH_USER, "", "peer map=pooler",
				"PgBouncer looks up password verifiers."));
		pools.roles()
			.forEach((role,
					databases) -> rules.add(new HbaRule("local", String.join(",", databases), role, "",
							plan.inventory()
								.importedRoles()
								.stream()
								.anyMatch((imported) -> imported.name().value().equals(role)) ? HbaRule.MD5_OR_SCRAM
										: HbaRule.SCRAM,
							"PgBouncer forwards logins for " + role + ".")));
		return rules;
	}

	@Override
	public List<Finding> concerns(ClusterPlan plan) {
		Pools pools = new Pools(plan);
		if (!plan.shape().addOns().pooled() || pools.size() >= Pools.SMALL) {
			return List.of();
		}
		return List
			.of(Finding.risk("pools-are-small", new Words(Message.of("small-pools", pools.count(), pools.budget()),
					Message.of("small-pools.change"), Message.of("small-pools.because"))));
	}

}
