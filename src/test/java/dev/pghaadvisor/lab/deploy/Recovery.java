package dev.pghaadvisor.lab.deploy;

import java.util.List;

import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.support.Output;

/** Runs the README's steps for replacing a host and starting over. */
public final class Recovery {

	private final Deployment deployment;

	private final Servers servers;

	private final Stopwatch stopwatch;

	private final Recorder recorder;

	Recovery(Deployment deployment, Servers servers, Stopwatch stopwatch, Recorder recorder) {
		this.deployment = deployment;
		this.servers = servers;
		this.stopwatch = stopwatch;
		this.recorder = recorder;
	}

	/** Destroys the last etcd member's host and replaces it as the README describes. */
	void replaceHost(ClusterPlan plan) {
		List<Host> members = plan.with(Role.ETCD);
		Host lost = members.get(members.size() - 1);
		String name = lost.name().toString();
		String address = lost.address().toString();
		String other = members.get(0).address().toString();
		this.stopwatch.part("losing " + name + " and replacing it", () -> {
			this.servers.replace(name, address);
			String id = this.servers.on(other, etcdctl(plan) + "member list | grep \", " + name + ",\" | cut -d, -f1")
				.run()
				.orThrow()
				.strip();
			this.servers.on(other, etcdctl(plan) + "member remove " + id).run().orThrow();
			this.servers
				.on(other, etcdctl(plan) + "member add " + name + " --peer-urls=" + plan.urls().etcdPeer(address))
				.run()
				.orThrow();
			this.servers.on(address, "echo ETCD_INITIAL_CLUSTER_STATE=existing >/etc/default/etcd-join")
				.run()
				.orThrow();
			this.recorder.keepFrom("PLAY RECAP", "replace",
					this.deployment.playbook("site.yml", "site.yml with one fresh host"));
			return name;
		});
	}

	private static String etcdctl(ClusterPlan plan) {
		return (plan.transport() == Transport.TLS) ? "pg-ha-etcdctl " : "etcdctl ";
	}

	/**
	 * Starts over as the README describes, after a first attempt that skips half of the
	 * steps. Returns the playbook's output from that attempt.
	 */
	String startOver(ClusterPlan plan) {
		return this.stopwatch.part("starting over", () -> {
			String data = "/var/lib/postgresql/" + plan.shape().platform().postgresql() + "/patroni";
			this.deployment.onAll(plan, Role.POSTGRESQL, "systemctl stop patroni && rm -r " + data);
			Output half = this.deployment.tryPlaybook("site.yml", "site.yml with an etcd that remembers");
			emptyEtcd(plan);
			this.deployment.playbook("site.yml", "site.yml on hosts that start over");
			return half.failed() ? half.text() : "";
		});
	}

	/** Stops etcd on all hosts and deletes its data. */
	public void emptyEtcd(ClusterPlan plan) {
		this.deployment.onAll(plan, Role.ETCD,
				"systemctl stop etcd && rm -r /var/lib/etcd/" + plan.inventory().cluster() + "/member");
	}

}
