package dev.pghaadvisor.plan.shape;

import java.lang.module.ModuleDescriptor.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;
import dev.pghaadvisor.rules.Settings;

/**
 * The software on the hosts. Templates use the platform to check which features the
 * installed versions support.
 *
 * @param distribution the operating system
 * @param postgresql the major version of PostgreSQL
 * @param source the package source for PostgreSQL, Patroni, PgBouncer and pgBackRest.
 * PGDG is used if the distribution lacks these packages
 * @param kind the files that the user asked for
 */
public record Platform(Distribution distribution, int postgresql, Source source, BundleKind kind) {

	public static final Choice.Ruled<Distribution> CHOICE = new Choice.Ruled<>("platform",
			Values.of(Distribution.ALL.stream().collect(Collectors.toMap(Distribution::id, Function.identity()))));

	public static final Choice.Ruled<Optional<Integer>> VERSION = new Choice.Ruled<>("postgresql-version",
			Values.numbers(15, 19).orNone("distribution"));

	public static final Choice.Ruled<Source> SOURCE = new Choice.Ruled<>("package-source", Values.of(Source.class));

	public static final Platform DEBIAN_13 = of("debian-13");

	public static final Platform DEBIAN_12 = of("debian-12");

	/**
	 * The first Patroni 4.1 release that doesn't mistake an etcd election for a lost lock
	 * (patroni/patroni#3595).
	 */
	private static final String FIXED_PATRONI = "4.1.3";

	/** The version that a new host gets from PGDG. */
	public static final String LATEST_PATRONI = "5.0";

	/** The oldest versions accepted from PGDG, which always ships the latest ones. */
	private static final Map<String, String> FROM_PGDG = Map.of("patroni", FIXED_PATRONI, "pgbouncer", "1.24",
			"pgbackrest", "2.55");

	public Platform {
		if (source == Source.DISTRIBUTION
				&& (postgresql != distribution.postgresql() || !distribution.packages().containsKey("patroni"))) {
			source = Source.PGDG;
		}
	}

	public Platform(Distribution distribution, int postgresql, Source source) {
		this(distribution, postgresql, source, BundleKind.FULL);
	}

	/** The etcd API that Patroni uses. */
	public enum EtcdApi {

		/** Keys with their own TTL. etcd 3.6 removed this API. */
		V2,

		/** Keys bound to a lease, which a new etcd leader renews. */
		V3

	}

	/** The source of the PostgreSQL packages. */
	public enum Source implements Named {

		/** The distribution's package repository. */
		DISTRIBUTION,

		/** The PostgreSQL project's repository, which the bundle sets up. */
		PGDG,

		/** A PGDG mirror that the hosts already use. */
		MIRROR

	}

	/**
	 * Returns the platform selected by the settings. An answer with no platform file,
	 * such as a custom option, falls back to the default distribution.
	 */
	public static Platform of(Settings settings) {
		Distribution distribution = Distribution.find(settings.asMap().getOrDefault(CHOICE.id(), ""))
			.orElse(DEBIAN_13.distribution);
		return new Platform(distribution, settings.value(VERSION).orElse(distribution.postgresql()),
				settings.value(SOURCE));
	}

	/**
	 * The standard platform of a distribution.
	 * @throws IllegalArgumentException if there is no such distribution
	 */
	public static Platform of(String id) {
		return Distribution.find(id)
			.orElseThrow(() -> new IllegalArgumentException(
					"\"" + id + "\" is not one of " + Distribution.ALL.stream().map(Distribution::id).toList()))
			.standard();
	}

	/** The standard platform of every distribution that the bundle installs. */
	public static List<Platform> values() {
		return Distribution.ALL.stream().map(Distribution::standard).filter(Platform::installed).toList();
	}

	/**
	 * Returns whether the bundle installs the cluster. Otherwise it only has the config
	 * files.
	 */
	public boolean installed() {
		return this.kind == BundleKind.FULL && !enterpriseLinux();
	}

	public boolean enterpriseLinux() {
		return this.distribution.enterpriseLinux();
	}

	/**
	 * Returns whether there are playbooks for this system, but the user chose not to get
	 * them.
	 */
	public boolean smallZip() {
		return this.kind == BundleKind.CONFIGS;
	}

	/** The same software with other files. Enterprise Linux has only one kind. */
	public Platform with(BundleKind files) {
		return enterpriseLinux() ? this : new Platform(this.distribution, this.postgresql, this.source, files);
	}

	public SystemPaths paths() {
		return enterpriseLinux() ? SystemPaths.ENTERPRISE_LINUX : SystemPaths.DEBIAN;
	}

	public String binDir() {
		return paths().programs().formatted(this.postgresql);
	}

	/** An id such as {@code debian-13} or {@code debian-13-pgdg-18}. */
	public String id() {
		return this.distribution.id() + (with(BundleKind.FULL).equals(this.distribution.standard()) ? ""
				: "-" + this.source.id() + "-" + this.postgresql);
	}

	public String title() {
		return this.distribution.title();
	}

	/** Returns whether packages come from PGDG, directly or through a mirror. */
	public boolean pgdg() {
		return this.source != Source.DISTRIBUTION;
	}

	/**
	 * The oldest ansible-core that works with this platform.
	 * @param tls whether Ansible's modules must use TLS
	 */
	public String oldestAnsible(boolean tls) {
		String oldest = this.distribution.ansible().oldest();
		// Ansible 2.16 is only needed for its TLS fix. Without TLS, the playbooks'
		// minimum version is enough.
		return (!tls && oldest.equals("2.16")) ? "2.14" : oldest;
	}

	/** The oldest ansible-core that officially supports this platform. */
	public String supportedAnsible() {
		return this.distribution.ansible().supported();
	}

	/** The ansible-core version that the playbooks were tested with. */
	public String testedAnsible() {
		return this.distribution.ansible().tested();
	}

	/** The version prefixes that the files were written for, by package. */
	public Map<String, String> testedVersions() {
		Map<String, String> versions = new HashMap<>(this.distribution.packages());
		versions.put("postgresql-" + this.postgresql, String.valueOf(this.postgresql));
		if (pgdg()) {
			versions.putAll(oldestFromPgdg());
		}
		return versions;
	}

	/**
	 * The minimum accepted version of each package that can be newer than the tested
	 * release.
	 */
	public Map<String, String> newerVersions() {
		if (pgdg() || this.distribution.testing()) {
			return oldestFromPgdg();
		}
		return Map.of("patroni", FIXED_PATRONI);
	}

	/** pgBackRest 2.59 only knows the WAL format of PostgreSQL 19's betas. */
	private Map<String, String> oldestFromPgdg() {
		Map<String, String> versions = new HashMap<>(FROM_PGDG);
		if (this.postgresql >= 19) {
			versions.put("pgbackrest", "2.60");
		}
		return versions;
	}

	/** Returns whether a package is at the given version or later. */
	public boolean has(String name, String version) {
		return Version.parse(testedVersions().getOrDefault(name, "0")).compareTo(Version.parse(version)) >= 0;
	}

	/**
	 * Returns whether Patroni takes the error of a stopping etcd member for a lost lock.
	 * 4.0.8 and 4.1.1 fix that (patroni/patroni#3562).
	 */
	public boolean misreadsStoppingEtcd() {
		return etcdApi() == EtcdApi.V3 && !has("patroni", "4.0.8");
	}

	/** Patroni 4.0 added {@code synchronous_mode: quorum}. */
	public boolean hasQuorumCommit() {
		return has("patroni", "4.0");
	}

	/** Block incremental backups left their beta stage in pgBackRest 2.46. */
	public boolean hasBlockBackups() {
		return has("pgbackrest", "2.46");
	}

	public EtcdApi etcdApi() {
		return this.distribution.etcdApi();
	}

	/**
	 * Returns whether {@code keepalived -t} can handle a script that doesn't run as root.
	 * Version 2.2.7 exits with SIGTERM.
	 */
	public boolean keepalivedChecksScriptsOfOthers() {
		return has("keepalived", "2.3");
	}

	/**
	 * Returns whether Keepalived has {@code timer_expired_backup}, which stops a resumed
	 * host from taking the virtual IP back.
	 */
	public boolean keepalivedNoticesPauses() {
		return has("keepalived", "2.2.8");
	}

	/**
	 * Returns whether Keepalived starts a check while the last one still runs. Version
	 * 2.3.3 ended that, and no platform has an earlier 2.3.
	 */
	public boolean keepalivedOverlapsChecks() {
		return !has("keepalived", "2.3");
	}

	/**
	 * Returns whether Patroni keeps an absent member's replication slot for 30 minutes
	 * instead of one ttl.
	 */
	public boolean slotsOutliveMembers() {
		return has("patroni", "4.0");
	}

	/**
	 * Returns whether PgBouncer has {@code auth_dbname} and {@code
	 * max_prepared_statements}.
	 */
	public boolean recentPgBouncer() {
		return has("pgbouncer", "1.21");
	}

	/** The PostgreSQL exporter's collector that fails on every scrape, or empty. */
	public String brokenCollector() {
		return (this.postgresql >= 17) ? this.distribution.oldCheckpointCollector() : "";
	}

	@Override
	public String toString() {
		return id();
	}

}
