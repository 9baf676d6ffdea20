package dev.pghaadvisor.component.addons;

import java.util.ArrayList;
import java.util.List;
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
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.rules.Words;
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

	private static final RuleSource SOURCE = new RuleSource("patroni-standby", "Patroni: standby cluster",
			"https://patroni.readthedocs.io/en/latest/standby_cluster.html");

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
			Message change = (plan.shape().platform().smallZip() && !plan.shape().hasExistingEtcd())
					? Message.of("small-zip.standby.change") : Message.of("standby.no-files.change");
			return List.of(warning("standby-has-no-files", Harm.GRAVE,
					new Words(Message.of("standby.no-files"), change, Message.of("standby.no-files.because"))));
		}
		if (OtherSite.of(plan).isEmpty()) {
			return List.of(warning("standby-lacks-hosts", Harm.GRAVE, Words.of("standby.no-hosts")));
		}
		List<Finding> risks = new ArrayList<>();
		risks.add(warning("losing-the-leading-site", Harm.SERIOUS, Words.of("standby.unrehearsed")));
		OtherSite other = OtherSite.of(plan).orElseThrow();
		if (other.shape().single() && !plan.shape().single()) {
			risks.add(warning("standby-is-one-server", Harm.SERIOUS, Words.of("standby-is-one-server")));
		}
		if (other.sharesBackupHost() && !plan.advice().answers().is("sites", "one")) {
			risks.add(warning("sites-share-a-backup-host", Harm.SERIOUS, Words.of("sites-share-a-backup-host")));
		}
		return risks;
	}

	private static Finding warning(String id, Harm harm, Words words) {
		return Finding.notice(id, Finding.Kind.RISK, harm, words, SOURCE);
	}

	@Override
	public boolean needsPlays(Cluster cluster) {
		return cluster.paired();
	}

}
