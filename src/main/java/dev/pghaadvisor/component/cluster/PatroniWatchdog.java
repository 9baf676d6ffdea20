package dev.pghaadvisor.component.cluster;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.settings.Watchdog;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;

/** The watchdog device, which resets the leader's host if Patroni hangs. */
public final class PatroniWatchdog extends Component {

	public PatroniWatchdog() {
		super("watchdog", Phase.OPTION);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return settings.value(Watchdog.CHOICE) != Watchdog.NONE;
	}

	@Override
	public void configure(HostView host, HostFiles.Builder files) {
		install(host, files);
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (host.is(Role.POSTGRESQL)) {
			files.unit("/etc/systemd/system/patroni.service.d/pg-ha-watchdog.conf", "unit");
		}
	}

}
