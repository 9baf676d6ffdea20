package dev.pghaadvisor.component.system;

import java.util.List;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.Phase;

/**
 * systemd sandboxing for etcd, HAProxy and Keepalived. Patroni isn't sandboxed, because
 * its service also runs PostgreSQL with arbitrary extensions and archive commands.
 */
public final class Sandbox extends Component {

	public Sandbox() {
		super("sandbox", Phase.OPTION);
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		for (String service : List.of("etcd", "haproxy", "keepalived")) {
			if (host.roles().contains(service)) {
				// The sandbox only takes effect at the next start, because restarting now
				// would close sessions.
				files.unit("/etc/systemd/system/" + service + ".service.d/pg-ha-sandbox.conf", "everybody", service);
			}
		}
	}

}
