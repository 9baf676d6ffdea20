package dev.pghaadvisor.plan.inventory;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * A package for every database host. A short name, such as postgis, stays valid after a
 * major upgrade.
 */
public record ExtensionPackage(String name) {

	/**
	 * The packages for apt and for PGDG's RPM repository. Debian's PostGIS keeps its SQL
	 * scripts apart.
	 */
	private static final Map<String, List<String>> KNOWN = Map.of("postgis",
			List.of("postgresql-%1$d-postgis-3 postgresql-%1$d-postgis-3-scripts", "postgis36_%d"), "pgvector",
			List.of("postgresql-%d-pgvector", "pgvector_%d"));

	private static final Pattern MAJOR = Pattern
		.compile("(?<=postgresql-|postgresql-pl[a-z]{1,9}3?-)[0-9]+|(?<=_)[0-9]{2}$");

	static final ExtensionPackage EXAMPLE = new ExtensionPackage("postgis");

	public ExtensionPackage {
		name = name.toLowerCase(Locale.ROOT).replaceFirst("^(pg_)?vector$", "pgvector");
		if (name.matches(
				"pg_trgm|pgcrypto|hstore|citext|unaccent|ltree|uuid-ossp|btree_gi(n|st)|pg_stat_statements|postgres_fdw")) {
			throw new InvalidInputException(Message.of("field.packages.built-in", Shown.of(name)));
		}
		// apt reads a trailing minus as a request to remove the package.
		if (!KNOWN.containsKey(name)
				&& !(name.matches("[a-z][a-z0-9._-]{0,78}[a-z0-9]") && name.matches(".*[0-9-].*"))) {
			throw new InvalidInputException(Message.of("field.packages.unknown", Shown.of(name)));
		}
	}

	public List<String> packages(Platform platform) {
		List<String> known = KNOWN.get(this.name.replaceFirst("^postgresql-[0-9]+-postgis-3$", "postgis"));
		return (known != null)
				? List.of(known.get(platform.enterpriseLinux() ? 1 : 0).formatted(platform.postgresql()).split(" "))
				: List.of(this.name);
	}

	/** This package's name for the given major version. */
	String forMajor(int postgresql) {
		return MAJOR.matcher(this.name).replaceFirst(String.valueOf(postgresql));
	}

	@Override
	public String toString() {
		return this.name;
	}

}
