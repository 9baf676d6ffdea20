package dev.pghaadvisor.lab.operation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.questionnaire.Named;

/** The clusters and scripts of {@link UpgradeIT}. */
enum UpgradeDrill implements Named {

	/**
	 * Updates from the version in Debian 12's main archive to the one in its security
	 * archive.
	 */
	MINOR(Map.of("platform", "debian-12", "read-scaling", "now", "hosts", "three"), "15", "bookworm-security",
			List.of("postgresql-15", "libpq5", "haproxy", "pgbouncer")),

	/**
	 * Upgrades from PostgreSQL 17 on Debian 13 to 18 on Debian 14, rolls back, and
	 * upgrades again.
	 */
	MAJOR(Map.of("platform", "debian-14", "packages", "mirror", "postgresql", "17"), "18", "trixie",
			List.of("postgresql-17")),

	/**
	 * Updates an extension whose package only contains the latest library, and breaks
	 * what verify.yml must notice.
	 */
	EXTENSIONS(Map.of(), "17", "trixie", List.of());

	static final Path RECORD = Path.of("src/test/resources/records/upgrades.json");

	private static final Pattern TESTED = Pattern
		.compile("(update|upgrade|rollback|rotate|tasks/(cancel|progress))[.]yml"
				+ "|hosts/pg1/.*/(extensions|logins|upgrade|upgrade_plan)[.]py");

	/** The answers that differ from {@link Persona#WIKI}. */
	final Map<String, String> changes;

	/** The major version after the drill. */
	final String target;

	/** The Debian suite of the packages that the hosts get in addition to their image. */
	final String suite;

	final List<String> packages;

	UpgradeDrill(Map<String, String> changes, String target, String suite, List<String> packages) {
		this.changes = changes;
		this.target = target;
		this.suite = suite;
		this.packages = packages;
	}

	ClusterPlan plan() {
		return Persona.WIKI.plan(this.changes, Map.of());
	}

	/** Returns the script with the functions that only these drills use. */
	String script() throws IOException {
		return Files.readString(Path.of("src/test/resources/lab/upgrades.sh"))
				+ Files.readString(Path.of("src/test/resources/upgrades", id() + ".sh"));
	}

	String checksum() throws IOException {
		return ScriptedDrill.checksum(script(), plan(), TESTED);
	}

}
