package dev.pghaadvisor.report.failures;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.Team;
import dev.pghaadvisor.forecast.survival.ServerLoss;
import dev.pghaadvisor.forecast.survival.Survival;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.Restore;
import dev.pghaadvisor.plan.shape.HostSlot;
import dev.pghaadvisor.report.view.Recovery;
import dev.pghaadvisor.text.Message;

/**
 * Words the failures that need a person. The details have the assumed repair times.
 */
record ManualRepairs(Assessment cluster) {

	List<Recovery.Manual> rows() {
		List<Recovery.Manual> rows = new ArrayList<>();
		rows.add(this.cluster.shape().single() ? lostServer()
				: new Recovery.Manual(fatalHosts(), Message.of("recovery.until-rebuilt"), waits(), ifDisksSurvive(),
						help(isApart() ? "replace" : "hardware")));
		rows.add(new Recovery.Manual(Message.of("recovery.if.disk"), Message.of("recovery.until-freed"), waits(),
				Message.of("loss.none"),
				help(this.cluster.shape().addOns().monitoring() ? "load-alerts" : "watch-space")));
		rows.add(deletedData());
		lostSite().ifPresent(rows::add);
		return rows;
	}

	/** The user's own repair times replace our wait. */
	private Message waits() {
		long minutes = this.cluster.plan().advice().answers().get(Team.CHOICE).waitMinutes();
		return Message.of("recovery.wait", Durations.roughly(minutes))
			.when(minutes > 0 && this.cluster.typed().minutes().isEmpty());
	}

	private Message ifDisksSurvive() {
		return Message.of(this.cluster.plan().unsafeSettings().isEmpty() ? "loss.none-with-disks" : "loss.no-bound");
	}

	private boolean isApart() {
		return this.cluster.plan().advice().answers().is("failure-domains", "separate");
	}

	private Recovery.Manual lostServer() {
		Message failure = Message.of("recovery.if.server");
		Message lost = this.cluster.serverLoss().words();
		return switch (this.cluster.serverLoss()) {
			case LATEST_COMMITS -> new Recovery.Manual(Message.of("recovery.if.first-server"),
					Message.of("recovery.until-promoted"), waits(), lost, help("practise-promotion"));
			case UNARCHIVED_WAL, SINCE_OWN_BACKUP ->
				new Recovery.Manual(failure, Message.of("recovery.until-replaced"), waits(), lost, help("standby"));
			case EVERYTHING ->
				new Recovery.Manual(failure, Message.of("recovery.recreate"), waits(), lost, help("backups"));
		};
	}

	/** The fewest failed hosts that stop writes. */
	private Message fatalHosts() {
		Survival survival = this.cluster.survival();
		if (!survival.fatalHosts().isEmpty()) {
			return Message.of("recovery.hosts.one", survival.fatalHosts().get(0).name().value());
		}
		List<List<HostSlot>> pairs = survival.fatalPairs();
		if (pairs.isEmpty()) {
			return Message.of("recovery.hosts.more");
		}
		List<HostSlot> pair = pairs.get(0);
		return survival.survivesSomePair()
				? Message.of("recovery.hosts.pair", pair.get(0).name().value(), pair.get(1).name().value())
				: Message.of("recovery.hosts.two");
	}

	private Recovery.Manual deletedData() {
		Message failure = Message.of("recovery.if.deleted");
		return switch (this.cluster.totalLoss()) {
			case EVERYTHING -> new Recovery.Manual(failure, Message.of("setup.no-restore"), Message.NONE,
					Message.of("loss.deleted"), help("backups"));
			case SINCE_OWN_BACKUP -> new Recovery.Manual(failure, Message.of("recovery.own-restore"), Message.NONE,
					ServerLoss.SINCE_OWN_BACKUP.words(), help("practise-restore"));
			default -> new Recovery.Manual(failure, restore(), Message.NONE, Message.of("loss.after-restore-point"),
					help("practise-restore"));
		};
	}

	private Message restore() {
		Restore restore = Restore.of(this.cluster.plan());
		return Message.of("recovery.restore", Durations.calculated(restore.minutes()), restore.link());
	}

	private Optional<Recovery.Manual> lostSite() {
		Survival survival = this.cluster.survival();
		Message untilBack = Message.of("recovery.until-back");
		if (survival.spansSites()) {
			return survival.fatalSites()
				.stream()
				.map(Message::plain)
				.reduce((one, next) -> Message.of("recovery.either", one, next))
				.map((sites) -> new Recovery.Manual(Message.of("recovery.if.named-site", sites), untilBack,
						Message.NONE, ifDisksSurvive(), help("spread")));
		}
		ClusterPlan plan = this.cluster.plan();
		if (OtherSite.isInAnotherSite(plan)) {
			return Optional
				.of(new Recovery.Manual(Message.of("recovery.if.leading-site"), Message.of("recovery.until-promoted"),
						waits(), ServerLoss.LATEST_COMMITS.words(), help("practise-promotion")));
		}
		Message failure = Message.of("recovery.if.site");
		if (plan.shape().addOns().s3()) {
			return Optional.of(new Recovery.Manual(failure, Message.of("recovery.until-restored"), Message.NONE,
					this.cluster.totalLoss().words(), Message.of("recovery.help.practise-new-hosts")));
		}
		return Optional
			.of(new Recovery.Manual(failure, untilBack, Message.NONE, ifDisksSurvive(), help(whereToKeepBackups())));
	}

	private String whereToKeepBackups() {
		if (this.cluster.totalLoss() == ServerLoss.EVERYTHING) {
			return "backups-elsewhere";
		}
		return this.cluster.shape().extraBackupHost() ? "backup-host-elsewhere" : "elsewhere";
	}

	private static Message help(String key) {
		return Message.of("recovery.help." + key);
	}

}
