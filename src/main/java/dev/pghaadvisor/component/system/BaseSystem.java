package dev.pghaadvisor.component.system;

import java.util.List;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.Flow;
import dev.pghaadvisor.plan.Flow.Party;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.text.Message;

/**
 * The base system on every host: kernel settings, firewall, upgrades and service startup.
 */
public final class BaseSystem extends Component {

	private static final String FIREWALL = "pg-ha-firewall.service";

	public BaseSystem() {
		super("host", Phase.KERNEL);
	}

	@Override
	public void configure(HostView host, HostFiles.Builder files) {
		files.file("/etc/sysctl.d/60-pg-ha.conf", "sysctl");
		if (host.platform().enterpriseLinux()) {
			files.packages("firewalld");
		}
		else {
			files.packages("curl", "iproute2", "nftables")
				.file("/etc/pg-ha/firewall.nft", "firewall")
				.dropIn("nftables", "firewall_after");
		}
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		files.packages("curl", "iproute2", "nftables")
			.folder("/etc/sysctl.d")
			.folder("/etc/pg-ha")
			.folder("/var/lib/pg-ha")
			.folder("/var/lib/pg-ha/pending")
			.shellScript("/usr/local/sbin/pg-ha-serve", "serve")
			.shellScript("/usr/local/sbin/pg-ha-guarded", "guarded")
			.file("/etc/apt/apt.conf.d/60pg-ha", "apt")
			.folder("/etc/needrestart/conf.d")
			.file("/etc/needrestart/conf.d/60-pg-ha.conf", "needrestart")
			.file("/etc/sysctl.d/60-pg-ha.conf", "sysctl")
			.thenRestart("systemd-sysctl.service")
			.file("/etc/pg-ha/firewall.nft", "firewall")
			.checkedBy("/usr/sbin/nft -c -f")
			.thenReload(FIREWALL)
			.unit("/etc/systemd/system/" + FIREWALL, "firewall_service")
			.dropIn("nftables", "firewall_after")
			.service(FIREWALL);
	}

	@Override
	public List<Flow> flows(Shape shape) {
		return List.of(Flow.tcp(Party.ANYWHERE, Party.EVERY_HOST, Ports.SSH, Message.of("port.ssh")));
	}

	@Override
	public List<String> playbooks() {
		return List.of("status.yml");
	}

	@Override
	public List<String> adminPrograms() {
		return List.of("operation_host", "operation_plan", "status_clients", "status_election", "status_facts",
				"status_failover", "status_host", "status_report", "status_settings", "status_storage");
	}

}
