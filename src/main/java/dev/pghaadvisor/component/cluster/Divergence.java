package dev.pghaadvisor.component.cluster;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;

/** Has Patroni rewind a replica that has applied WAL which the new leader never had. */
public final class Divergence extends Component {

	public Divergence() {
		super("divergence", Phase.OPTION);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return !shape.single();
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (host.is(Role.POSTGRESQL)) {
			files.program("/usr/local/sbin/pg-ha-divergence", "divergence")
				.shellScript("/usr/local/sbin/pg-ha-divergence-possible", "possible")
				.timer("pg-ha-divergence", "timer", "service");
		}
	}

}
