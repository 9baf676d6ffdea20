package dev.pghaadvisor.plan.shape;

/**
 * Where a family of distributions keeps the programs' files.
 *
 * @param home the home of the user postgres, which contains the data directories
 * @param programs PostgreSQL's programs, with {@code %d} for the major version
 * @param nobody the user and group for Keepalived's check
 */
public record SystemPaths(String home, String programs, String patroni, String etcd, String haproxySocket,
		String keepalivedCheck, String nobody) {

	public static final SystemPaths DEBIAN = new SystemPaths("/var/lib/postgresql", "/usr/lib/postgresql/%d/bin",
			"/etc/patroni/config.yml", "/etc/default/etcd", "/run/haproxy/admin.sock", "/etc/keepalived/check.sh",
			"nobody nogroup");

	/**
	 * PGDG's RPMs. SELinux only lets Keepalived's scripts use any port if they are below
	 * /usr/libexec/keepalived. It also labels /run/haproxy.sock, and doesn't let root
	 * create a socket in the /var/lib/haproxy of PGDG's HAProxy (selinux-policy,
	 * rhcs.fc).
	 */
	public static final SystemPaths ENTERPRISE_LINUX = new SystemPaths("/var/lib/pgsql", "/usr/pgsql-%d/bin",
			"/etc/patroni/patroni.yml", "/etc/etcd/etcd.conf", "/run/haproxy.sock",
			"/usr/libexec/keepalived/pg-ha-check.sh", "nobody nobody");

}
