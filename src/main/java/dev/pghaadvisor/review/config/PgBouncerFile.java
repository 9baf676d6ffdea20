package dev.pghaadvisor.review.config;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;

/**
 * A pgbouncer.ini.
 *
 * @param settings the section {@code [pgbouncer]}
 * @param databases each database's connection parameters
 */
public record PgBouncerFile(Entry settings, Map<String, Entry> databases, boolean fragment) {

	private static final Pattern PARAMETER = Pattern.compile("\\b(\\w++)\\s{0,3}=\\s{0,3}'?((?<=')[^']*+|[^\\s']*+)");

	static PgBouncerFile parse(Passage passage) {
		Entry root = IniFile.parse(passage).root();
		Map<String, Entry> databases = new LinkedHashMap<>();
		root.at("databases").map().forEach((name, database) -> {
			Line line = database.line();
			Map<String, Entry> parameters = new HashMap<>();
			PARAMETER.matcher(line.text().replaceFirst("[^=]*=", ""))
				.results()
				.forEach((one) -> parameters.put(one.group(1), Entry.of(line, one.group(2))));
			databases.put(name, Entry.of(line, parameters));
		});
		return new PgBouncerFile(root.at("pgbouncer"), databases,
				passage.fragment() || passage.code().stream().anyMatch((line) -> line.text().contains("%include")));
	}

	/** The common images take auth_type from a variable, and listen on every address. */
	static Optional<PgBouncerFile> of(ProcessEnvironment service) {
		Entry type = service.variable("PGBOUNCER_AUTH_TYPE").or(service.variable("AUTH_TYPE"));
		return (service.runs("pgbouncer") && type.isSet()) ? Optional.of(new PgBouncerFile(
				Entry.of(service.line(), Map.of("auth_type", type, "listen_addr", Entry.of(service.line(), "*"))),
				Map.of(), true)) : Optional.empty();
	}

	/** Judges by the database's name. */
	public static boolean isForReads(String name) {
		return name.matches("(?i).*(read|replica|standby|_ro)(?!.?write).*");
	}

	public boolean isWhole() {
		return !this.fragment && this.settings.isPresent();
	}

	/** The server connections of all pools, with one user for each database. */
	public long connections() {
		return this.databases.entrySet()
			.stream()
			.filter((one) -> !one.getKey().equals(this.settings.at("auth_dbname").text()))
			.mapToLong((one) -> {
				long size = one.getValue().at("pool_size").or(this.settings.at("default_pool_size")).number(20);
				long cap = one.getValue().at("max_db_connections").or(this.settings.at("max_db_connections")).number(0);
				return Math.min(Integer.MAX_VALUE, (cap > 0) ? Math.min(cap, size) : size);
			})
			.sum();
	}

}
