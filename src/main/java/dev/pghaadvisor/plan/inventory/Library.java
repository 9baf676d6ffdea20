package dev.pghaadvisor.plan.inventory;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.questionnaire.Shown;

/**
 * A library that PostgreSQL loads at startup, written as name or name=package.
 *
 * @param name the library's name in {@code shared_preload_libraries}
 * @param source the package that provides the library, or empty for the default package
 */
public record Library(String name, String source) {

	static final String VALID = "a library name such as pg_cron, with an optional =package";

	static final Library EXAMPLE = new Library("pg_stat_statements", "");

	/** Package name suffixes in Debian and PGDG. */
	private static final Map<String, String> PACKAGES = Map.of("timescaledb", "timescaledb", "pg_cron", "cron",
			"pgaudit", "pgaudit", "pg_partman_bgw", "partman");

	public Library {
		if (!name.matches("[a-z][a-z0-9_-]{0,62}") || !source.matches("|[a-z][a-z0-9.-]{0,78}[a-z0-9]")) {
			throw new IllegalArgumentException(
					Shown.of(name + (source.isEmpty() ? "" : "=" + source)) + " is not a valid library name");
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
	public Optional<String> packageFor(int postgresql) {
		return this.source.isEmpty() ? Optional.ofNullable(PACKAGES.get(this.name))
			.map((ending) -> "postgresql-" + postgresql + "-" + ending) : Optional.of(this.source);
	}

	@Override
	public String toString() {
		return this.name + (this.source.isEmpty() ? "" : "=" + this.source);
	}

}
