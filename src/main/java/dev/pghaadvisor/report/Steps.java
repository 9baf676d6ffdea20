package dev.pghaadvisor.report;

import java.util.List;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Inventory;

/** Lists the next steps after reading the report. */
final class Steps {

	private Steps() {
	}

	static List<String> of(Recommendation recommendation) {
		ClusterPlan plan = recommendation.plan();
		if (plan == null) {
			return List.of("Change one of the answers above, or provide what it requires.");
		}
		Inventory inventory = plan.inventory();
		return List.of(
				"Provide the machines listed above with synchronized clocks, on separate hardware. Each database host needs %d GB of RAM, %d cores and %d GB for WAL."
					.formatted(inventory.databaseMemoryGb(), inventory.databaseCores(), inventory.walDiskGb()),
				"Enter the names and addresses of these machines, and download the files. Unpack them on a machine that "
						+ "reaches the hosts by ssh, and run sh prepare.sh. It generates the passwords there.",
				"Run ansible-playbook site.yml, then ansible-playbook verify.yml, as the bundle's README says.",
				plan.shape().addOns().backedUp()
						? "Test a restore with ansible-playbook rehearse.yml, and keep a copy of the secrets folder elsewhere."
						: "Set up backups, and test a restore. Replication copies every mistake to every host at once.",
				"Test the cluster before you rely on it: a switchover with ansible-playbook drill.yml, and a failed leader "
						+ "with ansible-playbook drill.yml -e drill=poweroff -e really=yes.");
	}

}
