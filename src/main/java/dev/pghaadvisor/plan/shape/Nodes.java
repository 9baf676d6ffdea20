package dev.pghaadvisor.plan.shape;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import dev.pghaadvisor.rules.Design;

/**
 * A cluster's topology: the roles of each host. Quorum and the failures that the cluster
 * survives follow from these roles.
 *
 * @param roles each host's roles, in inventory order. If no host runs etcd, the cluster
 * uses an existing etcd
 */
public record Nodes(List<Set<Role>> roles) {

	private static final int SITES = 3;

	public Nodes {
		roles = roles.stream().map(Set::copyOf).toList();
		if (roles.stream().anyMatch(Set::isEmpty)) {
			throw new IllegalArgumentException("Every host needs a role");
		}
		if (roles.stream().noneMatch((host) -> host.contains(Role.POSTGRESQL))) {
			throw new IllegalArgumentException("At least one host must run PostgreSQL");
		}
	}

	/** Returns these nodes followed by more hosts with the given roles. */
	public Nodes plus(int hosts, Role... more) {
		List<Set<Role>> all = new ArrayList<>(this.roles);
		all.addAll(Collections.nCopies(hosts, Set.of(more)));
		return new Nodes(all);
	}

	public static Nodes of(int hosts, Role... roles) {
		return new Nodes(Collections.nCopies(hosts, Set.of(roles)));
	}

	public Design design() {
		return has(Role.HAPROXY) ? Design.FULL : Design.SIMPLE;
	}

	public int hosts() {
		return this.roles.size();
	}

	public boolean has(Role role) {
		return positions(role).findAny().isPresent();
	}

	public int databases() {
		return count((host) -> host.contains(Role.POSTGRESQL));
	}

	/** Counts the hosts that have a role but no database. */
	public int dedicated(Role role) {
		return count((host) -> host.contains(role) && !host.contains(Role.POSTGRESQL));
	}

	public int etcdMembers() {
		return count((host) -> host.contains(Role.ETCD));
	}

	/** The number of etcd members that must agree. */
	public int quorum() {
		return etcdMembers() / 2 + 1;
	}

	public boolean etcdOnDatabaseHosts() {
		return etcdMembers() > dedicated(Role.ETCD);
	}

	/**
	 * Returns whether a host without a database gives the etcd on the database hosts an
	 * odd number of members.
	 */
	public boolean hasWitness() {
		return etcdOnDatabaseHosts() && dedicated(Role.ETCD) == 1;
	}

	/**
	 * Returns whether a database host is left and etcd keeps its quorum.
	 * @param failed the positions of the failed hosts
	 */
	public boolean survives(Set<Integer> failed) {
		return left(failed, Role.POSTGRESQL) > 0 && (etcdMembers() == 0 || left(failed, Role.ETCD) >= quorum());
	}

	/** Returns whether the cluster survives the loss of any two database hosts. */
	public boolean survivesTwo() {
		List<Integer> databases = positions(Role.POSTGRESQL).boxed().toList();
		return databases.size() > 1 && databases.stream()
			.allMatch((one) -> databases.stream().allMatch((other) -> one >= other || survives(Set.of(one, other))));
	}

	/**
	 * The most database hosts or etcd members in one site when they are spread evenly
	 * over three sites.
	 */
	public int perSite() {
		return (Math.max(databases(), etcdMembers()) + SITES - 1) / SITES;
	}

	private long left(Set<Integer> failed, Role role) {
		return positions(role).filter((position) -> !failed.contains(position)).count();
	}

	private IntStream positions(Role role) {
		return IntStream.range(0, hosts()).filter((position) -> this.roles.get(position).contains(role));
	}

	private int count(Predicate<Set<Role>> test) {
		return (int) this.roles.stream().filter(test).count();
	}

}
