package dev.pghaadvisor.component.addons;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;

/**
 * Starts pgBackRest's TLS servers. This is separate from {@link Backups} because it must
 * run after the firewall and before Patroni.
 */
public final class BackupServer extends Component {

	public BackupServer() {
		super("backupserver", Phase.STORE);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return shape.addOns().backupHost();
	}

}
