package dev.pghaadvisor.plan.network;

/** The component ports, which are the same in every bundle. */
public final class Ports {

	public static final int POSTGRESQL = 5432;

	/** HAProxy's port for writes. */
	public static final int HAPROXY_WRITE = 5000;

	/** The load balancer's port for reads when there is no HAProxy. */
	public static final int BALANCER_READ = 5433;

	/** HAProxy's port for reads. */
	public static final int HAPROXY_READ = 5001;

	/** HAProxy's port for the reporting replica. */
	public static final int HAPROXY_REPORTS = 5002;

	/** HAProxy's port for health checks, statistics and metrics. */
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

	/** HAProxy's port for writes that go through PgBouncer. */
	public static final int HAPROXY_POOLED = 6000;

	/** pgBackRest's TLS server. */
	public static final int PGBACKREST = 8432;

	/** The port for host metrics. */
	public static final int NODE_EXPORTER = 9100;

	/** The port for PostgreSQL metrics. */
	public static final int POSTGRES_EXPORTER = 9187;

	public static final int ETCD_METRICS = 2381;

	private Ports() {
	}

}
