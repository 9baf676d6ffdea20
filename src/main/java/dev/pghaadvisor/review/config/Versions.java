package dev.pghaadvisor.review.config;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.UnreadableInputException;

/** The versions that the user stated, by program. */
public record Versions(Map<String, String> stated) {

	public static final List<String> PROGRAMS = List.of("patroni", "postgresql", "etcd", "haproxy", "keepalived",
			"pgbouncer");

	private static final Pattern POSTGRESQL = Pattern
		.compile("(?i)(?:^|(?:postgres(?:ql)?|pgsql|spilo|pg)[/\\\\:-]|pgsql|postgresql)(9|1\\d|2\\d)\\b");

	private static final Pattern VERSION = Pattern
		.compile("(?i)(?:[a-z]{1,12} )?(?:\\d:)?v?(\\d{1,3}(?:[.,]\\d{1,3}){0,2})(?![\\d,]).{0,60}");

	/**
	 * Accepts forms such as "v3.5.16" and "4.0.7-3~deb13u1". Blank versions are unknown.
	 * @throws UnreadableInputException if a program or a version isn't valid
	 */
	public Versions {
		Map<String, String> clean = new TreeMap<>();
		stated.forEach((name, typed) -> {
			String program = name.strip().toLowerCase(Locale.ROOT).replaceFirst("^postgres$", "postgresql");
			Matcher version = VERSION.matcher(typed.strip());
			if (!PROGRAMS.contains(program)) {
				throw UnreadableInputException.of("refusal.program", String.join(", ", PROGRAMS));
			}
			if (version.matches()) {
				clean.put(program, version.group(1).replace(',', '.'));
			}
			else if (!typed.isBlank()) {
				throw UnreadableInputException.of("refusal.version", program);
			}
		});
		stated = Collections.unmodifiableMap(clean);
	}

	public boolean knows(String program) {
		return this.stated.containsKey(program);
	}

	/** An unknown version counts as current, and so does an unknown patch level. */
	public boolean isBefore(String program, int... version) {
		int[] own = Stream.of(this.stated.getOrDefault(program, "999").split("[.]"))
			.mapToInt(Integer::parseInt)
			.toArray();
		int length = Math.min(own.length, version.length);
		return Arrays.compare(own, 0, length, version, 0, length) < 0;
	}

	/** The major version in a path, an image's name or PostgreSQL's server_version. */
	public static Optional<String> postgresqlIn(String text) {
		return POSTGRESQL.matcher(text).results().map((found) -> found.group(1)).findFirst();
	}

	/** Patroni 4 renamed the leader's role from master to primary. */
	public String absentRole() {
		return isBefore("patroni", 4) ? "primary" : "master";
	}

	Versions orElse(String program, String version) {
		Map<String, String> all = new HashMap<>(this.stated);
		all.putIfAbsent(program, version);
		return new Versions(all);
	}

}
