package dev.pghaadvisor.plan.shape;

import java.util.List;

/** Role of a host. The PostgreSQL role includes Patroni. */
public enum Role {

	POSTGRESQL("postgresql", "PostgreSQL", "Patroni"), ETCD("etcd", "etcd"), HAPROXY("haproxy", "HAProxy"),
	KEEPALIVED("keepalived", "Keepalived"), PGBOUNCER("pgbouncer", "PgBouncer"),

	/** The backup host. */
	PGBACKREST("pgbackrest", "pgBackRest");

	private final String id;

	private final List<String> programs;

	Role(String id, String... programs) {
		this.id = id;
		this.programs = List.of(programs);
	}

	/** The name in rule files, JSON and the bundle. */
	public String id() {
		return this.id;
	}

	/** Names of the role's programs. */
	public List<String> programs() {
		return this.programs;
	}

}
