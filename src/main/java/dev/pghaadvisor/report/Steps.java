package dev.pghaadvisor.report;

import java.util.List;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Hardware;

/** Lists the steps to take after reading the report. */
final class Steps {

	private Steps() {
	}

	static List<String> of(Recommendation recommendation) {
		ClusterPlan plan = recommendation.plan();
		if (plan == null) {
			return List.of("Change one of the answers above, or meet its requirements.");
		}

		return List.of(
				"Set up the machines listed above on separate hardware, and synchronise their clocks. " + hardware(plan)
						+ " Allow twice the data's size on disk, because restores and major upgrades work on a copy.",
				(plan.inventory().isExample()
						? "Enter the names and addresses of these machines, and download the files. " : "")
						+ "Unpack the files on a machine with SSH access to the hosts, and run sh prepare.sh. "
						+ "The script generates the passwords locally.",
				"Run ansible-playbook site.yml, then ansible-playbook verify.yml, as described in the "
						+ "bundle's README.",
				plan.shape().addOns().backedUp()
						? "Test a restore with ansible-playbook rehearse.yml, and keep a copy of the secrets folder elsewhere."
						: "own".equals(plan.advice().answers().options().get("backups"))
								? "Point your backups at the cluster, and test a restore after a switchover."
								: "Set up backups, and test a restore. Replication immediately copies any mistake to every host.",
				"Before you rely on the cluster, test a switchover with ansible-playbook drill.yml. Then test"
						+ " a leader failure with ansible-playbook drill.yml -e drill=poweroff -e really=yes.");
	}

	/**
	 * States the size that the files are tuned for, and what the workload needs if that
	 * is more.
	 */
	private static String hardware(ClusterPlan plan) {
		Hardware tuned = Hardware.of(plan.inventory());
		Hardware suggested = Components.hardware(plan.advice());
		return tuned.covers(suggested) ? "Each database host needs %s.".formatted(words(tuned))
				: "The files are tuned for database hosts with %s. For your workload, we suggest %s."
					.formatted(words(tuned), words(suggested));
	}

	private static String words(Hardware host) {
		return "%d GB of RAM, %d cores and %d GB for WAL".formatted(host.memoryGb(), host.cores(), host.walDiskGb());
	}

}
