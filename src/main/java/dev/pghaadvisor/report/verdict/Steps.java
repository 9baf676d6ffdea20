package dev.pghaadvisor.report.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.Rebuild;
import dev.pghaadvisor.plan.StoredBackups;
import dev.pghaadvisor.plan.inventory.Hardware;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.settings.ImportMethod;
import dev.pghaadvisor.report.failures.Durations;
import dev.pghaadvisor.report.view.ClusterChange;
import dev.pghaadvisor.text.Message;

/** Lists the steps to take after reading the report. */
public final class Steps {

	private static final Message WITH_ANSIBLE = Message.of("step.with-ansible");

	private static final int NOTABLE_WAL_GB = 10;

	private Steps() {
	}

	public static List<Message> of(ClusterChange change) {
		return Stream
			.concat(change.byHand().stream(),
					change.commands().stream().map((command) -> Message.of("change.run", command)))
			.toList();
	}

	public static List<Message> of(Recommendation recommendation) {
		ClusterPlan plan = recommendation.plan();
		if (plan == null) {
			return List.of(Message.of("step.change-answers"));
		}

		boolean single = plan.shape().single();
		if (!plan.shape().platform().installed()) {
			return List.of(machines(plan),
					Message.of(plan.inventory().isExample() ? "step.by-hand" : "step.follow-readme"),
					Message.of(plan.shape().addOns().backedUp() ? "step.test-by-hand" : "step.backups"),
					Message.of(single ? "step.reboot" : "step.test-failover"));
		}
		boolean own = "own".equals(plan.advice().answers().options().get("backups"));
		String backups = plan.shape().addOns().backedUp() ? "step.test-restore"
				: (own && !single) ? "step.own-backups" : "step.backups";
		boolean keeps = KeptServer.of(plan).isPresent();
		Message unpack = Message.of(keeps ? "step.prepare-interim" : "step.unpack");
		List<Message> steps = new ArrayList<>(List.of(machines(plan),
				plan.inventory().isExample() ? Message.of("step.enter-hosts", unpack) : unpack));
		if (keeps) {
			steps.add(Message.of("step.install-interim"));
		}
		if (plan.shape().addOns().s3()) {
			steps.add(1, Message.of("step.bucket"));
		}
		// The tests are best done before the cluster has your data.
		boolean testsFirst = !keeps && !migration(plan).isEmpty();
		List<Message> tests = List.of(Message.of(backups), Message.of(single ? "step.reboot" : "step.test-failover"));
		if (testsFirst) {
			steps.addAll(tests);
		}
		steps.addAll(migration(plan));
		OtherSite.of(plan).ifPresent((other) -> steps.add(Message.of("step.standby").then(WITH_ANSIBLE)));
		if (!testsFirst) {
			steps.addAll(tests);
		}
		return steps;
	}

	private static Message machines(ClusterPlan plan) {
		Message step = (plan.allHosts().size() > 1 || plan.hasStandbyServer()) ? Message.of("step.set-up-machines")
				: Message.of("step.set-up-server");
		return step.then(smallHardware(plan));
	}

	/** The method and its reason, the copy time, the write outage and the way back. */
	private static List<Message> migration(ClusterPlan plan) {
		ImportMethod method = plan.advice().settings().value(ImportMethod.CHOICE);
		return (method == ImportMethod.NONE) ? List.of()
				: List.of(Message.of("step.copy-" + method.id(), Rebuild.of(plan).gigabytes(), copying(plan, method))
					.then(WITH_ANSIBLE), Message.of("step.cut-over"), oldServer(plan));
	}

	private static Message oldServer(ClusterPlan plan) {
		if (KeptServer.of(plan).isPresent()) {
			return Message.of("step.join-old-server");
		}
		if (KeptServer.obstacle(plan).isEmpty()) {
			return Message.of("step.mark-old-server");
		}
		return Message.of((plan.shape().single() || plan.advice().answers().is("existing-data", "managed"))
				? "step.keep-old-server" : "step.reuse-old-server");
	}

	/** What an import needs, which can change the budget or the downtime. */
	static List<Message> importConditions(ClusterPlan plan) {
		ImportMethod method = plan.advice().settings().value(ImportMethod.CHOICE);
		if (method == ImportMethod.NONE) {
			return List.of();
		}
		int gigabytes = plan.databaseGb();
		Message dump = copying(plan, ImportMethod.LOGICAL);
		if (!plan.shape().platform().installed()) {
			return List.of(Message.of("import.own-dump", gigabytes, dump));
		}
		Message needsDump = Message.of("import.needs-dump-" + method.id(), gigabytes, dump);
		double walRate = StoredBackups.averageWal(plan);
		long walGb = Math.round(walRate * copySeconds(plan, method) / 1024);
		return (walGb < NOTABLE_WAL_GB) ? List.of(needsDump)
				: List.of(needsDump, Message.of("import.wal-piles-up", walGb, walRate));
	}

	/**
	 * A physical copy is made twice, first from the source and then by the replicas.
	 * Loading rows and their indexes is guessed to take twice as long as that.
	 */
	private static double copySeconds(ClusterPlan plan, ImportMethod method) {
		return Rebuild.of(plan).seconds() * ((method == ImportMethod.PHYSICAL) ? 2 : 4);
	}

	private static Message copying(ClusterPlan plan, ImportMethod method) {
		double seconds = copySeconds(plan, method);
		return Message.of("import.at-rate", Durations.calculated(seconds / 60),
				Math.max(1, Math.round(plan.databaseGb() * 1000.0 / seconds)));
	}

	/** The order has the size, unless the user's hosts are smaller than we suggest. */
	private static Message smallHardware(ClusterPlan plan) {
		Hardware tuned = Hardware.of(plan.inventory());
		Hardware suggested = Components.hardware(plan.advice(),
				plan.inventory().find(InventoryFields.DATABASE_SIZE_GB));
		return Message.of("hardware.suggested", size(tuned), size(suggested)).when(!tuned.covers(suggested));
	}

	private static Message size(Hardware host) {
		return Message.of("hardware.size", host.memoryGb(), host.cores(), host.walDiskGb());
	}

}
