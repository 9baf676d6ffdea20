package dev.pghaadvisor.component.addons;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;

/**
 * Checks that the backup host and the database hosts run the same pgBackRest version.
 * This is separate from {@link Backups} because it must run before Patroni starts.
 */
public final class BackupVersions extends Component {

	public BackupVersions() {
		super("backupversions", Phase.KERNEL);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return shape.addOns().backupHost();
	}

}
