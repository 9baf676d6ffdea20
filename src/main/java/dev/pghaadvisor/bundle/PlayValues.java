package dev.pghaadvisor.bundle;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.view.TlsFiles;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.FailoverLimits;
import dev.pghaadvisor.plan.network.Urls;
import dev.pghaadvisor.plan.shape.Platform;

import static dev.pghaadvisor.bundle.TopologyFile.ordered;

/** The values and switches in topology.json that adapt the plays to a cluster. */
final class PlayValues {

	private PlayValues() {
	}

	static Map<String, Object> of(Cluster cluster) {
		ClusterPlan plan = cluster.plan();
		Platform platform = cluster.platform();
		Map<String, Object> values = new LinkedHashMap<>();
		values.put("platform_title", platform.title());
		values.put("adds_pgdg", platform.source() == Platform.Source.PGDG);
		values.put("hold_command",
				Templates.render("system/packages/hold", Map.of("shape", cluster.plan().shape())).strip());
		values.put("ansible",
				ordered("oldest", platform.oldestAnsible(cluster.tls()), "preferred", platform.supportedAnsible()));
		values.put("database", cluster.database());
		values.put("application_user", cluster.applicationUser());
		values.put("tls", cluster.tls());
		values.put("authority", cluster.tls() ? TlsFiles.AUTHORITY : "");
		values.put("single", cluster.single());
		values.put("paired", cluster.paired());
		values.put("second", cluster.second());
		values.put("backups", cluster.addOns().backedUp());
		values.put("backup_stanza", cluster.view().stanza());
		values.put("shared_backup_host", cluster.view().sharedBackupHost());
		values.put("locales",
				plan.inventory().locale().builtIn() ? List.of() : List.of(plan.inventory().locale().name()));
		values.put("holds_clients", plan.shape().holdsClients());
		values.put("postgresql",
				ordered("version", platform.postgresql(), "data_dir", cluster.dataDir(), "max_connections",
						Integer.parseInt(plan.postgres().value("max_connections")), "sessions_per_server",
						plan.sessionsPerServer()));
		values.put("patroni", ordered("ttl", plan.patroni().ttl(), "loop_wait", plan.patroni().loopWait(), "curl",
				cluster.view().curlToPatroni()));
		values.put("replication", ordered("synchronous", plan.synchronous().on(), "strict", plan.synchronous().strict(),
				"standbys", plan.synchronous().nodeCount(), "commits_wait", FailoverLimits.commitsWait(plan)));
		values.put("etcd",
				ordered("existing", cluster.existingEtcd(), "v2", cluster.etcdV2(), "namespace",
						cluster.view().etcd().namespace(), "url", cluster.urls().etcd(Urls.LOOPBACK), "command",
						cluster.tls() ? cluster.etcdctl() : "env NO_PROXY=* " + cluster.etcdctl(), "curl",
						cluster.view().curlToEtcd()));
		if (!cluster.single()) {
			values.put("drill", drill(cluster));
		}
		cluster.components().forEach((component) -> values.putAll(component.playValues(cluster)));
		return values;
	}

	private static Map<String, Object> drill(Cluster cluster) {
		ClusterPlan plan = cluster.plan();
		Map<String, Object> drill = new LinkedHashMap<>();
		drill.put("forecasts", ordered("switchover", seconds(cluster.forecast(Scenario.SWITCHOVER)), "poweroff",
				seconds(cluster.forecast(Scenario.LEADER_POWEROFF))));
		drill.put("note", cluster.entryPoint().drillNote());
		drill.put("lossless", plan.synchronous().on() && plan.unsafeSettings().isEmpty());
		drill.put("unsafe_settings", plan.unsafeSettings());
		drill.put("loss_mb", cluster.dataLoss().megabytes());
		drill.put("loss_seconds", cluster.dataLoss().wholeSeconds());
		return drill;
	}

	private static Map<String, Object> seconds(Forecast forecast) {
		return ordered("best", forecast.best(), "expected", forecast.expected(), "worst", forecast.worst());
	}

}
