package dev.pghaadvisor.bundle;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.ClusterPlan;

/**
 * Identifies the parts of a plan's files that affect a failover. A lab recording stays
 * current until one of them changes.
 */
public final class Fingerprint {

	/**
	 * The files of the programs that take part in a failover, their units and checks, and
	 * the network settings.
	 */
	private static final Pattern DECIDING = Pattern.compile("/etc/patroni/config[.]yml|/etc/default/etcd"
			+ "|/etc/(haproxy|keepalived)/.*|/etc/pgbouncer/pgbouncer[.]ini|/etc/pg-ha/firewall[.]nft"
			+ "|/etc/sysctl[.]d/.*|/usr/local/sbin/pg-ha-(etcd-yield|guarded|may-fetch)|.*/pg_ha/pooler_watch[.]py"
			+ "|/etc/systemd/system/(patroni|etcd|haproxy|keepalived|pgbouncer|pg-ha-(etcd-yield|pooler))[.].*");

	/**
	 * Comments, unit descriptions, a clone's options, and PostgreSQL's settings for logs
	 * and queries.
	 */
	private static final Pattern WITHOUT_EFFECT = Pattern
		.compile("\\s*([#;].*|Description=.*|- no-(verify-checksums|slot)"
				+ "|temp_file_limit:.*|(log_\\w+|\\w*work_mem|\\w+_cost|effective_cache_size|default_statistics_target|jit|max_parallel_\\w+):.*)?");

	/**
	 * The lines that say how etcd stops. They replace its own handover, and no failover
	 * waits for them.
	 */
	private static final Pattern STOPS_ETCD = Pattern.compile("(ExecStop|KillSignal|SuccessExitStatus)=.*");

	/** No recording lasts a day, so all of HAProxy's longer timeouts are equivalent. */
	private static final Pattern IDLE_DAYS = Pattern.compile("(timeout (?:client|server)) [1-9][0-9]*d$");

	/** A top-level key in Patroni's file. */
	private static final Pattern SECTION = Pattern.compile("\n(?=\\w+:)");

	/**
	 * The order of these sections has no effect on Patroni, so the hash always uses this
	 * one.
	 */
	private static final List<String> SECTIONS = List.of("scope", "namespace", "name", "restapi", "ctl", "etcd",
			"etcd3", "bootstrap", "postgresql", "watchdog", "tags");

	private Fingerprint() {
	}

	/** Returns a SHA-256 hash. */
	public static String of(ClusterPlan plan, List<Component> components) {
		return of(Bundles.forHosts(plan, components));
	}

	public static String of(List<BundleFile> files) {
		String deciding = files.stream()
			.filter((file) -> DECIDING.matcher(file.path().replaceFirst("^hosts/[^/]+", "")).matches())
			.sorted(Comparator.comparing(BundleFile::path))
			.flatMap((file) -> Stream.concat(Stream.of(file.path()), settings(file)))
			.collect(Collectors.joining("\n"));
		return Sha256.hex(deciding.getBytes(StandardCharsets.UTF_8));
	}

	private static Stream<String> settings(BundleFile file) {
		Stream<String> lines = file.text()
			.lines()
			.filter((line) -> !WITHOUT_EFFECT.matcher(line).matches())
			.filter((line) -> !(file.path().contains("/etcd.service.d/") && STOPS_ETCD.matcher(line).matches()))
			.map((line) -> IDLE_DAYS.matcher(line).replaceFirst("$1 24h"));
		return !file.path().endsWith("/patroni/config.yml") ? lines
				: SECTION.splitAsStream(lines.collect(Collectors.joining("\n")))
					.sorted(Comparator.comparing((section) -> SECTIONS.indexOf(section.split(":", 2)[0])));
	}

}
