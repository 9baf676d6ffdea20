package dev.pghaadvisor.plan;

import java.util.Collections;
import java.util.Set;

import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;

/**
 * One row of the port matrix. {@link ClusterPlan#inbound(Host)} resolves the row to
 * addresses.
 *
 * @param from the source
 * @param to the destination
 * @param port the destination port, or 0 for a protocol without ports
 * @param protocol {@code tcp} or {@code vrrp} (IP protocol 112)
 * @param purpose a short description
 * @param ofPlaybooks whether the purpose is the playbooks' checks
 */
public record Flow(Party from, Party to, int port, String protocol, Message purpose, boolean ofPlaybooks) {

	public Flow(Party from, Party to, int port, String protocol, Message purpose) {
		this(from, to, port, protocol, purpose, false);
	}

	public static Flow tcp(Party from, Party to, int port, Message purpose) {
		return new Flow(from, to, port, "tcp", purpose);
	}

	/** The playbooks connect to HAProxy from the database hosts. */
	public static Flow ofPlaybooks(int port, Message purpose) {
		return new Flow(Party.POSTGRESQL, Party.HAPROXY, port, "tcp", purpose, true);
	}

	/** A VRRP flow, which has no port. */
	public static Flow vrrp(Party from, Party to, Message purpose) {
		return new Flow(from, to, 0, "vrrp", purpose);
	}

	/** The purpose, which only names playbooks if the bundle has them. */
	public Message purposeOn(Platform platform) {
		return (this.ofPlaybooks && !platform.installed()) ? Message.of("port.checks") : this.purpose;
	}

	/** Source or destination of a flow. */
	public enum Party implements Named {

		ANYWHERE, APPLICATIONS, EVERY_HOST, POSTGRESQL(Role.POSTGRESQL), ETCD(Role.ETCD), HAPROXY(Role.HAPROXY),
		KEEPALIVED(Role.KEEPALIVED), BALANCER, MONITORING, PGBACKREST(Role.PGBACKREST, Role.POSTGRESQL);

		private final Set<Role> roles;

		Party(Role... roles) {
			this.roles = Set.of(roles);
		}

		public Message title() {
			return Message.of("party." + id());
		}

		/** Returns whether this party includes the host. */
		public boolean includes(Host host) {
			return this == EVERY_HOST || !Collections.disjoint(this.roles, host.roles());
		}

		@Override
		public String toString() {
			return title().english();
		}

	}

}
