package dev.pghaadvisor.component.addons;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Cluster;
import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.HbaRule;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.plan.shape.Standby;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;

/**
 * A second cluster that follows the first, and the program that swaps their roles.
 *
 * <p>
 * Each promotion raises a number in that site's etcd, and a site that sees a higher
 * number stays or becomes read-only. The roles are stored there too, so site.yml never
 * undoes a switch.
 *
 * <p>
 * Each site has its own stanza, because only one cluster can archive to it. The sites
 * share passwords and the database CA, because roles are replicated.
 */
public final class StandbyCluster extends Component {

	private static final List<RuleSource> SOURCES = List.of(new RuleSource("patroni-standby",
			"Patroni: standby cluster", "https://patroni.readthedocs.io/en/latest/standby_cluster.html"));

	public StandbyCluster() {
		// A site without data is copied before its Patroni starts.
		super("standby", Phase.STORE);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return settings.value(Standby.CHOICE) != Standby.NONE && OtherSite.isPossible(shape);
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (host.paired() && host.postgresql()) {
			files.program("/usr/local/sbin/pg-ha-site", "promotion")
				.shellScript("/usr/local/sbin/pg-ha-may-promote", "may_promote")
				.unit("/etc/systemd/system/pg-ha-site-guard.service", "guard_service")
				.service("pg-ha-site-guard.service");
		}
		boolean entry = host.is(Role.HAPROXY) || host.keepalived();
		if (host.paired() && entry) {
			files.program("/usr/local/sbin/pg-ha-gate", "site_gate")
				.programSettings("gate")
				.unit("/etc/systemd/system/pg-ha-site-gate.service", "gate_service")
				.service("pg-ha-site-gate.service");
		}
		if (host.paired() && (entry || host.postgresql() || host.is(Role.PGBACKREST))) {
			files.programSettings("settings");
		}
	}

	@Override
	public List<HbaRule> access(ClusterPlan plan) {
		return OtherSite.of(plan)
			.stream()
			.flatMap((other) -> other.databases().stream())
			.flatMap((host) -> Stream.of(
					new HbaRule("host", "replication", "replicator", host.address() + "/32", HbaRule.SCRAM,
							host.name() + " replicates from this site whenever this site leads."),
					new HbaRule("host", "postgres", "rewind_user", host.address() + "/32", HbaRule.SCRAM,
							host.name() + " runs pg_rewind against this site after a takeover.")))
			.toList();
	}

	@Override
	public List<Finding> concerns(ClusterPlan plan) {
		if (!OtherSite.isWanted(plan)) {
			return List.of();
		}
		if (!OtherSite.isPossible(plan.shape())) {
			return warning("standby-has-no-files", Harm.GRAVE, Message.of("standby.no-files"),
					(plan.shape().platform().smallZip() && !plan.shape().hasExistingEtcd())
							? Message.of("small-zip.standby.change") : Message.of("standby.no-files.change"),
					Message.of("standby.no-files.because"));
		}
		if (OtherSite.of(plan).isEmpty()) {
			return warning("standby-lacks-hosts", Harm.GRAVE, Message.of("standby.no-hosts"),
					Message.of("standby.no-hosts.change"), Message.of("standby.no-hosts.because"));
		}
		List<Finding> risks = new ArrayList<>(
				warning("losing-the-leading-site", Harm.SERIOUS, Message.of("standby.unrehearsed"),
						Message.of("standby.unrehearsed.change"), Message.of("standby.unrehearsed.because")));
		OtherSite other = OtherSite.of(plan).orElseThrow();
		if (other.shape().single() && !plan.shape().single()) {
			risks.addAll(warning("standby-is-one-server"));
		}
		if (other.sharesBackupHost() && !plan.advice().answers().is("sites", "one")) {
			risks.addAll(warning("sites-share-a-backup-host"));
		}
		return risks;
	}

	private static List<Finding> warning(String id) {
		return warning(id, Harm.SERIOUS, Message.of(id), Message.of(id + ".change"), Message.of(id + ".because"));
	}

	private static List<Finding> warning(String id, Harm harm, Message message, Message change, Message because) {
		return List.of(new Finding(id, new Effect.Warn(message, change, harm, Map.of()), Map.of(), because, SOURCES));
	}

	@Override
	public boolean needsPlays(Cluster cluster) {
		return cluster.paired();
	}

}
