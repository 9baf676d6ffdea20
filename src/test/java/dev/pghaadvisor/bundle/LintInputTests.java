package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Writes the playbooks that {@code .ci/lint} checks, and fails if one is missing. */
class LintInputTests {

	private static final Path OUTPUT = Path.of("target", "lint-playbooks");

	/** The name of a play or task that is followed by its module or keywords. */
	private static final Pattern NAME = Pattern.compile("(?m)^ *- name: (.*)$(?!\\s*rules:)");

	private static final Map<String, List<BundleFile>> PLAYBOOKS = new LinkedHashMap<>();

	@BeforeAll
	static void generate() {
		Stream.concat(Stream.of(Sample.IMPORT, Sample.STANDBY, Sample.EXISTING_ETCD), Sample.all().stream())
			.distinct()
			.forEach((sample) -> PLAYBOOKS.put(sample.name(),
					Playbooks.of(sample.bundle())
						.sorted(Comparator.comparing((file) -> file.path().startsWith("second/")))
						.toList()));
	}

	@Test
	void everyPlayAndTaskInTheSourcesIsInASample() {
		Set<String> generated = all().flatMap((file) -> names(file.text())).collect(Collectors.toSet());
		List<String> missing = new ArrayList<>();
		Snapshot.sources().forEach((path, text) -> names(text).forEach((name) -> {
			String start = name.replaceFirst("\\$\\{.*", "");
			if (start.equals(name) ? !generated.contains(name)
					: generated.stream().noneMatch((one) -> one.startsWith(start))) {
				missing.add(path + ": " + name);
			}
		}));
		assertThat(missing).as("Add a sample with these tasks, so that the linter sees them").isEmpty();
	}

	@Test
	void everyExemptionNamesAPlaybook() throws IOException {
		assertThat(all().map(BundleFile::path)).containsAll(exempt());
	}

	/**
	 * Linting takes seconds per file, so another version only counts if it has new tasks.
	 */
	@Test
	void writesEachPlaybookThatIsNotExempt() throws IOException {
		FileSystemUtils.deleteRecursively(OUTPUT);
		List<String> exempt = exempt();
		Set<String> seen = new HashSet<>();
		List<String> linted = new ArrayList<>();
		List<String> skipped = new ArrayList<>();
		for (Map.Entry<String, List<BundleFile>> sample : PLAYBOOKS.entrySet()) {
			int before = linted.size();
			List<String> others = new ArrayList<>();
			for (BundleFile file : sample.getValue()) {
				String name = file.path().replaceFirst("^second/", "");
				boolean fresh = seen
					.addAll(Stream.concat(Stream.of(""), names(file.text())).map((task) -> name + task).toList());
				String path = sample.getKey() + "/" + file.path();
				((fresh && !exempt.contains(file.path())) ? linted : others).add(path);
				Files.createDirectories(OUTPUT.resolve(path).getParent());
				Files.write(OUTPUT.resolve(path), file.bytes());
			}
			skipped.addAll((linted.size() > before) ? others : List.of());
		}
		Files.write(OUTPUT.resolve("linted"), linted);
		Files.write(OUTPUT.resolve("skipped"), skipped);
		assertThat(linted).contains("import/import.yml", "standby/promote.yml", "standby/plays/both-sites.yml");
	}

	private static Stream<BundleFile> all() {
		return PLAYBOOKS.values().stream().flatMap(List::stream);
	}

	private static Stream<String> names(String text) {
		return NAME.matcher(text).results().map((found) -> found.group(1));
	}

	private static List<String> exempt() throws IOException {
		return Files.readAllLines(Path.of(".ci", "ansible-lint-exempt.txt"))
			.stream()
			.filter((line) -> !line.startsWith("#"))
			.toList();
	}

}
