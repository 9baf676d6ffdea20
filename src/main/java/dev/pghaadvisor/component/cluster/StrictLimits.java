package dev.pghaadvisor.component.cluster;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;

/** Has a strict leader restart in place while it has no spare replica. */
public final class StrictLimits extends Component {

	public StrictLimits() {
		super("strict", Phase.OPTION);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return Synchronous.of(settings).strict();
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (host.is(Role.POSTGRESQL)) {
			files.daemon("/usr/local/sbin/pg-ha-strict", "strict", "pg-ha-strict.service")
				.unit("/etc/systemd/system/pg-ha-strict.service", "service")
				.service("pg-ha-strict.service");
		}
	}

}
