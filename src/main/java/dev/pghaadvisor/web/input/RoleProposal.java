package dev.pghaadvisor.web.input;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.web.hosts.PastedHost;

/**
 * Adds the roles that a paste doesn't mention. Stated roles are never changed.
 *
 * @param byPosition the roles that the same number of hosts would get without any stated
 * role
 * @param usual the recommended cluster
 * @param running whether the cluster exists, so that nothing may be added
 */
record RoleProposal(List<Set<Role>> byPosition, Shape usual, boolean running) {

	/** Returns each host's roles, and adds a note for each addition. */
	List<Set<Role>> complete(List<PastedHost> hosts, List<Message> notes) {
		List<Set<Role>> roles = new ArrayList<>();
		for (PastedHost host : hosts) {
			roles.add(new HashSet<>(!host.roles().isEmpty() ? host.roles() : (roles.size() < this.byPosition.size())
					? this.byPosition.get(roles.size()) : Set.of(Role.POSTGRESQL)));
		}
		// The backup host has its own fields.
		roles.forEach((host) -> host.remove(Role.PGBACKREST));
		if (hosts.stream().allMatch((host) -> host.roles().isEmpty())) {
			notes.add(Message.of("hosts.roles-suggested"));
		}
		if (this.running || !this.byPosition.isEmpty()) {
			return roles;
		}
		long witnesses = hosts.stream().filter(PastedHost::witness).count();
		if (!this.usual.hasExistingEtcd() && count(roles, Role.ETCD) == witnesses && hosts.size() >= 3) {
			int members = (hosts.size() >= 5 && (this.usual.nodes().etcdMembers() == 5
					|| witnesses + count(roles, Role.POSTGRESQL) == 5 && witnesses > 0)) ? 5 : 3;
			add(Role.ETCD,
					roles.stream().filter((host) -> !host.contains(Role.ETCD)).limit(Math.max(0, members - witnesses)),
					notes);
		}
		if (this.usual.design() == Design.FULL && count(roles, Role.HAPROXY) == 0) {
			add(Role.HAPROXY, roles.stream().filter((host) -> host.contains(Role.POSTGRESQL)), notes);
		}
		return roles;
	}

	private static void add(Role role, Stream<Set<Role>> hosts, List<Message> notes) {
		List<Set<Role>> chosen = hosts.toList();
		chosen.forEach((host) -> host.add(role));
		if (!chosen.isEmpty()) {
			notes.add(Message.of("hosts.role-added", role.programs().getFirst()));
		}
	}

	private static long count(List<Set<Role>> roles, Role role) {
		return roles.stream().filter((host) -> host.contains(role)).count();
	}

}
