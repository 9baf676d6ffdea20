package dev.pghaadvisor.forecast;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;

/**
 * Decides which host failures a cluster survives without a person, whichever host leads.
 */
public record Survival(ClusterPlan plan) {

	/** Returns whether writes resume while these hosts stay down. */
	public boolean survives(Collection<Host> failed) {
		Shape shape = this.plan.shape();

		long databases = count(failed, Role.POSTGRESQL);
		long candidates = databases
				- ((shape.hasReportingReplica() && failed.contains(this.plan.reportingHost())) ? 1 : 0);
		boolean reachable = shape.design() == Design.SIMPLE || !failed.containsAll(this.plan.with(Role.HAPROXY));
		return reachable && hasLeader(shape, this.plan.synchronous(), databases, candidates, count(failed, Role.ETCD));
	}

	/**
	 * Takes the numbers of failed database hosts, failover candidates and etcd members.
	 */
	static boolean hasLeader(Shape shape, Synchronous mode, long databases, long candidates, long etcd) {
		// Failsafe mode keeps the leader as long as it reaches every other member.
		boolean elects = databases == 0 || shape.hasExistingEtcd()
				|| shape.nodes().etcdMembers() - etcd >= shape.nodes().quorum();
		// Patroni promotes no replica if all that could have confirmed a commit failed
		// with the leader.
		boolean confirmed = !mode.on() || candidates <= mode.nodeCount();

		return elects && confirmed && shape.candidates() - candidates >= (mode.strict() ? 2 : 1);
	}

	/** The hosts whose failure alone can stop writes. */
	public List<Host> fatalHosts() {
		return this.plan.hosts().stream().filter((host) -> !survives(List.of(host))).toList();
	}

	/** The pairs of hosts whose failure can stop writes. */
	public List<List<Host>> fatalPairs() {
		List<Host> hosts = this.plan.hosts();
		return hosts.stream()
			.flatMap((one) -> hosts.stream().skip(hosts.indexOf(one) + 1L).map((other) -> List.of(one, other)))
			.filter((pair) -> !survives(pair))
			.toList();
	}

	/** The sites whose failure can stop writes. */
	public List<String> fatalSites() {
		return this.plan.hosts()
			.stream()
			.collect(Collectors.groupingBy((host) -> String.valueOf(this.plan.site(host))))
			.entrySet()
			.stream()
			.filter((site) -> !survives(site.getValue()))
			.map(Map.Entry::getKey)
			.sorted()
			.toList();
	}

	private static long count(Collection<Host> hosts, Role role) {
		return hosts.stream().filter((host) -> host.has(role)).count();
	}

}
