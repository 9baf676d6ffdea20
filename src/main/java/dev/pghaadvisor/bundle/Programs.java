package dev.pghaadvisor.bundle;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.apache.commons.io.function.Uncheck;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;

/**
 * The Python package in {@code src/bundle/python}, which hosts get unchanged.
 */
final class Programs {

	/** The folder that the launchers add to Python's search path. */
	static final String LIBRARY = "/usr/local/lib/pg-ha";

	static final String PACKAGE = LIBRARY + "/pg_ha";

	/** The only generated file that the programs read their settings from. */
	static final String SETTINGS = "/etc/pg-ha/host.toml";

	private static final Pattern IMPORT = Pattern
		.compile("(?m)^from pg_ha(?:[.](\\w+) import| import ([\\w, ]+|[(][\\w,\\s]+[)])$)");

	private static final Map<String, String> SOURCES = new ConcurrentHashMap<>();

	private static final Map<String, List<String>> NEEDED = new ConcurrentHashMap<>();

	private Programs() {
	}

	static String source(String module) {
		return standalone("pg_ha/" + module);
	}

	/** Returns a program that runs without the package, by its name. */
	static String standalone(String name) {
		return SOURCES.computeIfAbsent(name, Programs::read);
	}

	/** Returns a module and all modules that it imports, directly or indirectly. */
	static List<String> neededBy(String module) {
		return NEEDED.computeIfAbsent(module, (first) -> {
			Set<String> found = new LinkedHashSet<>(List.of("__init__"));
			collect(first, found);
			return List.copyOf(found);
		});
	}

	private static void collect(String module, Set<String> found) {
		if (found.add(module)) {
			IMPORT.matcher(source(module))
				.results()
				.flatMap((line) -> Stream.of(((line.group(1) != null) ? line.group(1) : line.group(2)).split("\\W+")))
				.filter((imported) -> !imported.isEmpty())
				.forEach((imported) -> collect(imported, found));
		}
	}

	private static String read(String module) {
		Resource file = new ClassPathResource("/programs/" + module + ".py", Programs.class);
		if (!file.exists()) {
			throw new IllegalArgumentException("There is no host program named " + module);
		}
		return Uncheck.get(() -> file.getContentAsString(StandardCharsets.UTF_8),
				() -> "Cannot read the host program " + module);
	}

}
