package dev.pghaadvisor.plan.inventory;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * A library that PostgreSQL loads at startup, written as name or name=package.
 *
 * @param name the library's name in {@code shared_preload_libraries}
 * @param source the package that provides the library, or empty for the default package
 */
public record Library(String name, String source) {

	static final Message VALID = Message.of("valid.library");

	static final Library EXAMPLE = new Library("pg_stat_statements", "");

	/** Package name suffixes in Debian and PGDG. */
	private static final Map<String, String> PACKAGES = Map.of("timescaledb", "timescaledb", "pg_cron", "cron",
			"pgaudit", "pgaudit", "pg_partman_bgw", "partman");

	/** Modules in PostgreSQL's own package that are worth preloading. */
	private static final Set<String> BUILT_IN = Set.of("auth_delay", "auto_explain", "basebackup_to_shell",
			"basic_archive", "passwordcheck", "pg_overexplain", "pg_prewarm", "pg_stat_statements", "pg_trgm",
			"pgcrypto", "plpgsql", "postgres_fdw", "sepgsql");

	/** Extensions that people list although they work without preloading. */
	private static final Map<String, String> NOT_PRELOADED = Map.of("pgvector", "vector=postgresql-%d-pgvector",
			"vector", "vector=postgresql-%d-pgvector", "postgis", "postgis-3=postgresql-%d-postgis-3");

	private static final Pattern MAJOR = Pattern.compile("(?<=postgresql-|postgresql-pl[a-z]{1,9}3?-)[0-9]+");

	public Library {
		if (!name.matches("[a-z][a-z0-9_-]{0,62}") || !source.matches("|[a-z][a-z0-9.-]{0,78}[a-z0-9]")) {
			throw new InvalidInputException(
					Message.of("invalid.library", Shown.of(name + (source.isEmpty() ? "" : "=" + source))));
		}
	}

	static Library parse(String text) {
		String[] parts = text.toLowerCase(Locale.ROOT).split("=", 2);
		return new Library(parts[0].replaceFirst("^[$]libdir/", "").replaceFirst("[.]so$", ""),
				(parts.length > 1) ? parts[1] : "");
	}

	/**
	 * Returns the package to install. The result is empty if no package is known, for
	 * example for modules that ship with PostgreSQL.
	 */
	public Optional<String> packageFor(Platform platform) {
		if (!this.source.isEmpty()) {
			return Optional.of(this.source);
		}
		// PGDG's RPMs are named after the extension. pgAudit 1.7 also has its own version
		// in the name.
		return Optional.ofNullable(PACKAGES.get(this.name))
			.map((ending) -> platform.enterpriseLinux() ? (this.name.replace("_bgw", "") + "_" + platform.postgresql())
				.replace("pgaudit_15", "pgaudit17_15") : "postgresql-" + platform.postgresql() + "-" + ending);
	}

	/** Returns whether the bundle knows where to get this library. */
	boolean isKnown() {
		return !this.source.isEmpty() || PACKAGES.containsKey(this.name) || BUILT_IN.contains(this.name);
	}

	/** Returns what the user probably meant by an unknown name. */
	Optional<String> suggestion(int postgresql) {
		String typed = core(this.name);
		return Optional.ofNullable(NOT_PRELOADED.get(this.name))
			.map((entry) -> entry.formatted(postgresql))
			.or(() -> Stream.concat(PACKAGES.keySet().stream(), BUILT_IN.stream())
				.sorted()
				.filter((known) -> typed.length() > 3 && core(known).startsWith(typed))
				.findFirst());
	}

	private static String core(String name) {
		return name.replaceAll("^pg|[_-]", "");
	}

	/** Returns whether the package is built for another major version. */
	boolean isForOtherThan(int postgresql) {
		return MAJOR.matcher(this.source)
			.results()
			.anyMatch((major) -> !major.group().equals(String.valueOf(postgresql)));
	}

	/** Returns this entry with the package for the given major version. */
	String forMajor(int postgresql) {
		return this.name + "=" + MAJOR.matcher(this.source).replaceFirst(String.valueOf(postgresql));
	}

	/** Returns whether this is the TimescaleDB package from Debian or PGDG. */
	public boolean isApacheTimescale() {
		return this.name.equals("timescaledb") && this.source.matches("|postgresql-[0-9]+-timescaledb");
	}

	@Override
	public String toString() {
		return this.name + (this.source.isEmpty() ? "" : "=" + this.source);
	}

}
