package dev.pghaadvisor.component.cluster;

import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Flow;
import dev.pghaadvisor.plan.Flow.Party;
import dev.pghaadvisor.plan.Invariant;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.network.Ports;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;

/** etcd, which stores Patroni's leader key. */
public final class Etcd extends Component {

	/**
	 * If a disk is mounted here, Debian's package closes the folder to other users, but
	 * leaves it with root.
	 */
	private static final String HOME = "/var/lib/etcd";

	public Etcd() {
		super("etcd", Phase.STORE);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return shape.nodes().has(Role.ETCD);
	}

	@Override
	public void configure(HostView host, HostFiles.Builder files) {
		if (host.is(Role.ETCD)) {
			files
				.packages(host.platform().enterpriseLinux() ? new String[] { "etcd" }
						: new String[] { "etcd-server", "etcd-client" })
				.folder(HOME, "etcd", "etcd", "0700")
				.folder(host.etcdDataDir(), "etcd", "etcd", "0700")
				.file(host.platform().paths().etcd(), "environment", Map.of("members", new EtcdMembers(host)))
				.dropIn("etcd", "unit")
				.service("etcd.service");
		}
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (host.is(Role.ETCD)) {
			files.packages("etcd-server", "etcd-client")
				.user("etcd")
				.folder(HOME, "etcd", "etcd", "0700")
				.folder(host.etcdDataDir(), "etcd", "etcd", "0700")
				.file("/etc/default/etcd", "environment", Map.of("members", new EtcdMembers(host)))
				.thenRestart("etcd.service")
				.dropIn("etcd", "unit")
				.service("etcd.service");
		}
	}

	@Override
	public List<Flow> flows(Shape shape) {
		return List.of(Flow.tcp(Party.ETCD, Party.ETCD, Ports.ETCD_CLIENT, Message.of("port.etcdctl")),
				Flow.tcp(Party.ETCD, Party.ETCD, Ports.ETCD_PEER, Message.of("port.etcd-members")));
	}

	@Override
	public Map<Role, Set<Integer>> listens(Shape shape) {
		return Map.of(Role.ETCD, Set.of(Ports.ETCD_CLIENT, Ports.ETCD_PEER));
	}

	@Override
	public List<Invariant> invariants() {
		return List.of(new Invariant("odd-number-of-etcd-members",
				"A cluster with an even number of members tolerates no more failures than a cluster with one "
						+ "member fewer. A single member can't tolerate any failure.",
				Etcd::oddMembers));
	}

	private static String oddMembers(ClusterPlan plan) {
		int members = plan.with(Role.ETCD).size();
		return ((members >= 3 && members <= 7 && members % 2 == 1) || !plan.shape().nodes().has(Role.ETCD)
				|| plan.shape().single()) ? "" : members + " etcd members";
	}

}
