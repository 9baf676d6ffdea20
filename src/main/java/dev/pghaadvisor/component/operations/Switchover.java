package dev.pghaadvisor.component.operations;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.component.entry.Pools;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;

/**
 * Planned switchovers, for {@code switchover.yml} and for the playbooks that restart the
 * leader. With HAProxy and the transaction pooler, clients only wait.
 */
public final class Switchover extends Component {

	public Switchover() {
		super("switchover", Phase.OPTION);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return !shape.single();
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (!host.postgresql()) {
			return;
		}
		files.program("/usr/local/sbin/pg-ha-switchover", "switchover").programSettings("settings");
		if (host.plan().shape().holdsClients()) {
			files.file("/etc/pgbouncer/relay.ini", "relay", Map.of("pools", new Pools(host.plan())));
		}
	}

	@Override
	public List<String> playbooks() {
		return List.of("switchover.yml", "drill.yml");
	}

}
