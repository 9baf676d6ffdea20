package dev.pghaadvisor.component.operations;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.Phase;

/**
 * Playbooks for package updates and PostgreSQL major version upgrades.
 *
 * <p>
 * A major upgrade first restores the schema into a scratch cluster, because pg_upgrade's
 * own check can miss errors.
 */
public final class Upgrades extends Component {

	public Upgrades() {
		super("upgrades", Phase.OPTION);
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (host.postgresql()) {
			files.program("/usr/local/sbin/pg-ha-upgrade", "upgrade")
				.program("/usr/local/sbin/pg-ha-extensions", "extensions")
				.program("/usr/local/sbin/pg-ha-admission", "admission");
		}
	}

	@Override
	public List<String> playbooks() {
		return List.of("update.yml", "upgrade.yml", "rollback.yml");
	}

	@Override
	public Map<String, String> adminFiles() {
		return Map.of("UPGRADE.md", "guide");
	}

	@Override
	public List<String> adminPrograms() {
		return List.of("update_host");
	}

}
