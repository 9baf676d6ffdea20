package dev.pghaadvisor.component.addons;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Flow;
import dev.pghaadvisor.plan.Flow.Party;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;

/**
 * Installs exporters on the hosts and generates config files for an existing Prometheus
 * and Grafana setup.
 */
public final class Monitoring extends Component {

	public Monitoring() {
		super("monitoring", Phase.OPTION);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return shape.addOns().monitoring();
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		exporter(files, "node");
		if (host.postgresql()) {
			exporter(files, "postgres");
		}
		files.packages("openssl")
			.user("prometheus")
			.shellScript("/usr/local/sbin/pg-ha-metrics", "script")
			.timer("pg-ha-metrics", "timer", "service");
	}

	private static void exporter(HostFiles.Builder files, String kind) {
		String name = "prometheus-" + kind + "-exporter";
		files.packages(name)
			.file("/etc/default/" + name, kind)
			.thenRestart(name + ".service")
			.restarting(name, "5")
			.service(name + ".service");
	}

	@Override
	public Map<String, String> adminFiles() {
		return Map.of("prometheus.yml", "prometheus", "alerts.yml", "alerts", "dashboard.json", "dashboard");
	}

	@Override
	public List<Flow> flows(Shape shape) {
		List<Flow> flows = new ArrayList<>(List.of(metrics(Party.EVERY_HOST, Ports.NODE_EXPORTER),
				metrics(Party.POSTGRESQL, Ports.POSTGRES_EXPORTER), metrics(Party.POSTGRESQL, Ports.PATRONI),
				metrics(Party.ETCD, Ports.ETCD_METRICS)));
		if (shape.design() == Design.FULL) {
			flows.add(metrics(Party.HAPROXY, Ports.HAPROXY_HEALTH));
		}
		return flows;
	}

	private static Flow metrics(Party hosts, int port) {
		return Flow.tcp(Party.MONITORING, hosts, port, Message.of("port.metrics"));
	}

	@Override
	public Map<Role, Set<Integer>> listens(Shape shape) {
		return Map.of(Role.POSTGRESQL, Set.of(Ports.NODE_EXPORTER, Ports.POSTGRES_EXPORTER), Role.ETCD,
				Set.of(Ports.NODE_EXPORTER, Ports.ETCD_METRICS), Role.HAPROXY, Set.of(Ports.NODE_EXPORTER),
				Role.PGBACKREST, Set.of(Ports.NODE_EXPORTER));
	}

	/** Subnets that can read metrics, separated by spaces. */
	public static String subnets(ClusterPlan plan) {
		return plan.inventory()
			.get(InventoryFields.MONITORING_CIDRS)
			.stream()
			.map(Cidr::toString)
			.collect(Collectors.joining(" "));
	}

}
