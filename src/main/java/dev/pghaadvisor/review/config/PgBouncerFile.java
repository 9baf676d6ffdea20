package dev.pghaadvisor.review.config;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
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
		Map<String, Entry> settings = new HashMap<>();
		Map<String, Entry> databases = new LinkedHashMap<>();
		Line header = Line.NONE;
		String section = "";
		boolean includes = false;
		for (Line line : passage.code()) {
			String[] pair = line.text().strip().split("=", 2);
			includes |= pair[0].startsWith("%include");
			if (pair[0].startsWith("[")) {
				section = pair[0];
				header = section.startsWith("[pgbouncer]") ? line : header;
			}
			else if (pair.length == 2 && section.startsWith("[pgbouncer]")) {
				settings.put(pair[0].strip(), Entry.of(line, pair[1].strip()));
			}
			else if (pair.length == 2 && section.startsWith("[databases]")) {
				Map<String, Entry> parameters = new HashMap<>();
				PARAMETER.matcher(pair[1])
					.results()
					.forEach((one) -> parameters.put(one.group(1), Entry.of(line, one.group(2))));
				databases.put(pair[0].strip(), new Entry(line, "", false, parameters, List.of()));
			}
		}
		return new PgBouncerFile(new Entry(header, "", false, settings, List.of()), databases,
				passage.fragment() || includes);
	}

	/** The common images take auth_type from a variable, and listen on every address. */
	static Optional<PgBouncerFile> of(Service service) {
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
