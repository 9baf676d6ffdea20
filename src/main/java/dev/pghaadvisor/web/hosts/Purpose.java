package dev.pghaadvisor.web.hosts;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.shape.Role;

/**
 * What the name of a group, a host or a role says about a host. The first match wins, so
 * "pg_lb" is a proxy.
 */
enum Purpose {

	OTHER_SYSTEM(
			"maria(db)?|mysql|percona_?xtradb|pxc|galera|mongo(db|s)?|redis|valkey|kube\\w*|k8s|k3s|kafka|zookeeper|elastic(search)?|opensearch|rabbit(mq)?|oracle|mssql|sqlserver|clickhouse|cassandra|influx(db)?|ceph|minio|pgadmin|proxysql|maxscale|nginx|ldap|jenkins|puppet|salt|swarm|nomad|vault|web_?(lb|proxy)s?"),
	/** An address that belongs to no host. */
	NO_HOST("vips?|gateway|gw|netmask|subnet|broadcast"), BACKUP("\\w*backrest|backups?|barman|repo"),
	PROXY("ha_?proxy|haproxies|proxy|proxies|\\w*balancers?|lbs?|pglb"),
	WITNESS("witness(es)?|arbiter|quorum|tie_?breaker"), ETCD("etcd|dcs"),
	COMPANION("pg_?bouncers?|pgpool|poolers?|keepalived|vrrp|exporters?|consul"),
	POSTGRESQL("postgres(ql)?\\w*|pg(sql|db|nodes?|servers?|cluster)?|psql|patroni|timescale(db)?|postgis|citus|spilo"),
	/** A member's part in replication, which names no cluster. */
	MEMBER("masters?|primary|primaries|leaders?|replicas?|stand_?bys?|slaves?|secondary|secondaries|followers?"),
	DATABASE("dbs?|dbservers?|dbnodes?|databases?|datenbank(en)?|sql"), OTHER_JOB(
			"apps?|web|www|api|frontend|backend|grafana|prometheus|monitor(ing)?|zabbix|nagios|bastion|jump(host|box)?|dns|ntp|mail|smtp|git(lab)?|nfs|vpn|router|firewall");

	private final Pattern words;

	Purpose(String words) {
		this.words = Pattern.compile("(.*[_0-9])?(" + words + ")([_0-9].*)?");
	}

	static Optional<Purpose> of(String name) {
		String key = Listing.key(name);
		return (key.length() > 100) ? Optional.empty()
				: Stream.of(values()).filter((purpose) -> purpose.words.matcher(key).matches()).findFirst();
	}

	Optional<Role> role() {
		return Optional.ofNullable(switch (this) {
			case BACKUP -> Role.PGBACKREST;
			case PROXY -> Role.HAPROXY;
			case WITNESS, ETCD -> Role.ETCD;
			case POSTGRESQL, MEMBER, DATABASE -> Role.POSTGRESQL;
			case OTHER_SYSTEM, NO_HOST, COMPANION, OTHER_JOB -> null;
		});
	}

	boolean isUnrelated() {
		return this == OTHER_SYSTEM || this == NO_HOST || this == OTHER_JOB;
	}

}
