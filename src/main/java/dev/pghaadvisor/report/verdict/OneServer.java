package dev.pghaadvisor.report.verdict;

import dev.pghaadvisor.forecast.survival.ServerLoss;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * The tiles of a cluster with one member, with or without a standby server. It has no
 * failover time and no replicas to describe.
 */
record OneServer(ClusterPlan plan) {

	ReportView.Tile outage(Message limit, @Nullable Boolean kept) {
		return new ReportView.Tile("outage", Message.of("tile.server-outage"),
				Message.of(standby() ? "outage.until-promoted" : "tile.until-back"),
				limit.then(Message.of("tile.no-failover")), kept);
	}

	ReportView.Tile loss(ServerLoss loss, Message limit, @Nullable Boolean kept) {
		String why = switch (loss) {
			case LATEST_COMMITS -> "tile.standby-lags";
			case UNARCHIVED_WAL -> "tile.archive-lags";
			case SINCE_OWN_BACKUP -> "tile.own-backups";
			case EVERYTHING -> "tile.only-copy";
		};
		return new ReportView.Tile("loss", Message.of("tile.server-loss"), loss.words(), Message.of(why).then(limit),
				kept);
	}

	ReportView.Tile work() {
		Shape shape = this.plan.shape();
		return new ReportView.Tile("work", Message.of("tile.work"),
				Message.of(shape.addOns().backupHost() ? "tile.one-host-and-backups" : "tile.one-host"),
				Message.of("tile.services", shape.services()), null);
	}

	private boolean standby() {
		return OtherSite.of(this.plan).isPresent();
	}

}
