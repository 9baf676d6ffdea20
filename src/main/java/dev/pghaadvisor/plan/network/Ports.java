package dev.pghaadvisor.plan.network;

/** The ports of all components, which are the same in every bundle. */
public final class Ports {

	public static final int POSTGRESQL = 5432;

	/** Writes through HAProxy. */
	public static final int HAPROXY_WRITE = 5000;

	/** Reads through a load balancer without HAProxy. */
	public static final int BALANCER_READ = 5433;

	/** Reads through HAProxy. */
	public static final int HAPROXY_READ = 5001;

	/** The reporting replica through HAProxy. */
	public static final int HAPROXY_REPORTS = 5002;

	/** HAProxy's health, statistics and metrics. */
	public static final int HAPROXY_HEALTH = 7000;

	/** Patroni's REST API. */
	public static final int PATRONI = 8008;

	/** etcd's client port. */
	public static final int ETCD_CLIENT = 2379;

	/** etcd's peer port. */
	public static final int ETCD_PEER = 2380;

	/** SSH, for Ansible and administrators. */
	public static final int SSH = 22;

	public static final int PGBOUNCER = 6432;

	/** Writes through HAProxy and PgBouncer. */
	public static final int HAPROXY_POOLED = 6000;

	/** pgBackRest's TLS server. */
	public static final int PGBACKREST = 8432;

	/** Host metrics. */
	public static final int NODE_EXPORTER = 9100;

	/** PostgreSQL metrics. */
	public static final int POSTGRES_EXPORTER = 9187;

	/** etcd metrics. */
	public static final int ETCD_METRICS = 2381;

	private Ports() {
	}

}
