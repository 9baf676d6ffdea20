package dev.pghaadvisor.report;

import java.util.List;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Inventory;

/** Lists the steps to take after reading the report. */
final class Steps {

	private Steps() {
	}

	static List<String> of(Recommendation recommendation) {
		ClusterPlan plan = recommendation.plan();
		if (plan == null) {
			return List.of("Change one of the answers above, or meet its requirements.");
		}
		Inventory inventory = plan.inventory();
		return List.of(
				("Set up the machines listed above on separate hardware, and synchronise their clocks. Each "
						+ "database host needs %d GB of RAM, %d cores and %d GB for WAL.")
					.formatted(inventory.databaseMemoryGb(), inventory.databaseCores(), inventory.walDiskGb()),
				"Enter the names and addresses of these machines, and download the files. Unpack the files on"
						+ " a machine with SSH access to the hosts, and run sh prepare.sh. The script generates the "
						+ "passwords locally.",
				"Run ansible-playbook site.yml, then ansible-playbook verify.yml, as described in the "
						+ "bundle's README.",
				plan.shape().addOns().backedUp()
						? "Test a restore with ansible-playbook rehearse.yml, and keep a copy of the secrets folder elsewhere."
						: "Set up backups, and test a restore. Replication immediately copies any mistake to every host.",
				"Before you rely on the cluster, test a switchover with ansible-playbook drill.yml. Then test"
						+ " a leader failure with ansible-playbook drill.yml -e drill=poweroff -e really=yes.");
	}

}
