package dev.pghaadvisor.plan.shape;

import java.util.Map;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/**
 * A distribution, and the facts about its packages that affect the files. The versions
 * are the distribution's own.
 */
public enum Platform implements Named {

	/** PostgreSQL 17, Patroni 4.0.7, etcd 3.5.16, HAProxy 3.0.11, Keepalived 2.3.3. */
	DEBIAN_13(new Release(13, "trixie", 17, "2.16", "2.18", "2.19"),
			Map.of("postgresql-17", "17", "patroni", "4.0", "etcd-server", "3.5", "haproxy", "3.0", "keepalived", "2.3",
					"pgbouncer", "1.24", "pgbackrest", "2.55"),
			Map.of("patroni", "4.1.3"), EtcdApi.V3, true, true, true, "streaming"),

	/**
	 * PostgreSQL 15, Patroni 3.0.2, etcd 3.4.23, HAProxy 2.6.12, Keepalived 2.2.7. This
	 * Patroni loses committed transactions with etcd's v3 API, because it overwrites the
	 * leader key without comparing (patroni/patroni#2693, fixed in 3.0.3).
	 */
	DEBIAN_12(new Release(12, "bookworm", 15, "2.14", "2.14", "2.14"),
			Map.of("postgresql-15", "15", "patroni", "3.0.2", "etcd-server", "3.4", "haproxy", "2.6", "keepalived",
					"2.2", "pgbouncer", "1.18", "pgbackrest", "2.45"),
			Map.of(), EtcdApi.V2, false, false, false, "running");

	/** The etcd API that Patroni uses. */
	public enum EtcdApi {

		/** Keys with their own TTL; removed in etcd 3.6. */
		V2,

		/** Keys bound to a lease, which a new etcd leader renews. */
		V3

	}

	public static final Choice.Ruled<Platform> CHOICE = new Choice.Ruled<>("platform", Values.of(Platform.class));

	private final Release release;

	private final Map<String, String> triedVersions;

	private final Map<String, String> newerVersions;

	private final EtcdApi etcdApi;

	private final boolean keepalivedChecksScriptsOfOthers;

	private final boolean keepalivedNoticesPauses;

	private final boolean slotsOutliveMembers;

	private final String replicaState;

	Platform(Release release, Map<String, String> triedVersions, Map<String, String> newerVersions, EtcdApi etcdApi,
			boolean keepalivedChecksScriptsOfOthers, boolean keepalivedNoticesPauses, boolean slotsOutliveMembers,
			String replicaState) {
		this.release = release;
		this.triedVersions = triedVersions;
		this.newerVersions = newerVersions;
		this.etcdApi = etcdApi;
		this.keepalivedChecksScriptsOfOthers = keepalivedChecksScriptsOfOthers;
		this.keepalivedNoticesPauses = keepalivedNoticesPauses;
		this.slotsOutliveMembers = slotsOutliveMembers;
		this.replicaState = replicaState;
	}

	/**
	 * A release of Debian.
	 *
	 * @param number its major version
	 * @param suite its name in package archives
	 * @param postgresql the major version of PostgreSQL that it ships
	 * @param oldestAnsible the first ansible-core whose modules can use TLS with this
	 * release's Python. Python 3.12 and later need 2.16 (ansible/ansible#80490)
	 * @param supportedAnsible the first ansible-core that supports its Python on hosts
	 * (Ansible's documentation, "ansible-core support matrix")
	 * @param ansible the ansible-core that it ships, which the playbooks were tested with
	 */
	private record Release(int number, String suite, int postgresql, String oldestAnsible, String supportedAnsible,
			String ansible) {
	}

	public String title() {
		return "Debian " + debian();
	}

	/** The major version of Debian. */
	public int debian() {
		return this.release.number();
	}

	/** The name of that release in package archives. */
	public String suite() {
		return this.release.suite();
	}

	/** The major version of PostgreSQL. */
	public int postgresql() {
		return this.release.postgresql();
	}

	/**
	 * The oldest ansible-core that works with this platform.
	 * @param tls whether its modules must use TLS
	 */
	public String oldestAnsible(boolean tls) {
		return tls ? this.release.oldestAnsible() : DEBIAN_12.release.oldestAnsible();
	}

	/** The oldest ansible-core that officially supports this platform. */
	public String supportedAnsible() {
		return this.release.supportedAnsible();
	}

	/** The ansible-core version that the playbooks were tested with. */
	public String triedAnsible() {
		return this.release.ansible();
	}

	/**
	 * Version prefixes of the tested packages, by package name. A prefix is longer if a
	 * later version, such as Patroni 3.0.4, reads the same file differently.
	 */
	public Map<String, String> triedVersions() {
		return this.triedVersions;
	}

	/**
	 * Minimum versions of newer release series that are also supported, by package.
	 * Patroni 4.1.3 is the first 4.1 release that doesn't mistake an etcd election for a
	 * lost lock (patroni/patroni#3595).
	 */
	public Map<String, String> newerVersions() {
		return this.newerVersions;
	}

	public EtcdApi etcdApi() {
		return this.etcdApi;
	}

	/**
	 * Whether {@code keepalived -t} survives a script that runs as a user other than
	 * root; 2.2.7 exits with SIGTERM there.
	 */
	public boolean keepalivedChecksScriptsOfOthers() {
		return this.keepalivedChecksScriptsOfOthers;
	}

	/**
	 * Whether Keepalived has {@code timer_expired_backup} (since 2.2.8), which stops a
	 * resumed host from taking the virtual IP back.
	 */
	public boolean keepalivedNoticesPauses() {
		return this.keepalivedNoticesPauses;
	}

	/**
	 * Whether Patroni keeps an absent member's replication slot. Since 4.0.0 it does for
	 * 30 minutes. Earlier versions drop the slot after one ttl.
	 */
	public boolean slotsOutliveMembers() {
		return this.slotsOutliveMembers;
	}

	/**
	 * The state that Patroni reports for a streaming replica. Before 3.0.4, it doesn't
	 * distinguish streaming from running.
	 */
	public String replicaState() {
		return this.replicaState;
	}

	/**
	 * Whether PgBouncer has {@code auth_dbname} and {@code max_prepared_statements}, as
	 * it does since 1.21.
	 */
	public boolean recentPgBouncer() {
		return Runtime.Version.parse(this.triedVersions.getOrDefault("pgbouncer", "1"))
			.compareTo(Runtime.Version.parse("1.21")) >= 0;
	}

}
