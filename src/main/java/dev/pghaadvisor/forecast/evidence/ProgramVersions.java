package dev.pghaadvisor.forecast.evidence;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Validates and formats the package versions in a recording. */
final class ProgramVersions {

	/** The programs whose versions are recorded, in display order. */
	private static final List<String> PROGRAMS = List.of("postgresql", "patroni", "etcd", "haproxy", "keepalived",
			"pgbouncer", "pgbackrest");

	private static final Map<String, String> TITLES = Map.of("postgresql", "PostgreSQL", "patroni", "Patroni", "etcd",
			"etcd", "haproxy", "HAProxy", "keepalived", "Keepalived", "pgbouncer", "PgBouncer", "pgbackrest",
			"pgBackRest");

	private ProgramVersions() {
	}

	static Map<String, String> ordered(Map<String, String> versions) {
		Map<String, String> ordered = new LinkedHashMap<>();
		for (String program : PROGRAMS) {
			String version = versions.get(program);
			if (version != null) {
				Evidence.require(!version.isBlank(), program + " has an empty version");
				ordered.put(program, version);
			}
		}
		Evidence.require(ordered.size() == versions.size(),
				"versions are listed for " + versions.keySet() + ", but the only supported programs are " + PROGRAMS);
		Evidence.require(ordered.keySet().containsAll(PROGRAMS.subList(0, 3)),
				"a required version is missing. Found: " + ordered.keySet());
		return Collections.unmodifiableMap(ordered);
	}

	static String describe(Map<String, String> versions) {
		return versions.entrySet()
			.stream()
			.map((version) -> TITLES.get(version.getKey()) + " " + version.getValue())
			.collect(Collectors.joining(", "));
	}

}
