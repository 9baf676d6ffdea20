package dev.pghaadvisor.component.cluster;

import java.util.Map;
import java.util.stream.Collectors;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.shape.Platform.EtcdApi;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;

/** Moves etcd leadership away from the host that runs the PostgreSQL leader. */
public final class EtcdYield extends Component {

	private static final String UNIT = "pg-ha-etcd-yield";

	public EtcdYield() {
		super("etcdyield", Phase.OPTION);
	}

	/**
	 * This component is only needed if Patroni uses the v3 API and the etcd and
	 * PostgreSQL leaders can share a host. With the v2 API, keys keep their TTL when
	 * etcd's leader fails.
	 */
	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return !shape.single() && shape.etcdOnDatabaseHosts() && shape.platform().etcdApi() == EtcdApi.V3;
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (host.is(Role.ETCD) && host.is(Role.POSTGRESQL)) {
			String others = host.others(Role.ETCD)
				.stream()
				.map((member) -> host.urls().etcd(member.address()))
				.collect(Collectors.joining(" "));
			files.shellScript("/usr/local/sbin/pg-ha-etcd-yield", "script", Map.of("others", others))
				.timer(UNIT, "timer", "service")
				.thenRestart(UNIT + ".timer");
		}
	}

}
