package dev.pghaadvisor.lab.deploy;

import java.util.List;

import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.support.Output;

/** Runs the README's steps for replacing a host and starting over. */
public final class Recovery {

	private final Deployment deployment;

	private final Servers servers;

	private final Stopwatch stopwatch;

	Recovery(Deployment deployment, Servers servers, Stopwatch stopwatch) {
		this.deployment = deployment;
		this.servers = servers;
		this.stopwatch = stopwatch;

	}

	/** Destroys the last etcd member's host and replaces it as the README describes. */
	void replaceHost(ClusterPlan plan) {
		List<Host> members = plan.with(Role.ETCD);
		Host lost = members.getLast();
		String name = lost.name().toString();
		String address = lost.address().toString();

		this.stopwatch.part("losing " + name + " and replacing it", () -> {
			this.servers.replace(name, address);
			this.deployment.playbook("replace.yml -e host=" + name, "replace.yml");
			return name;
		});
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
