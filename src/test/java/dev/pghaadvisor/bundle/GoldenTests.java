package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import dev.pghaadvisor.component.Components;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares every byte of the personas' bundles with {@code src/test/resources/goldens}.
 * One bundle per design is stored in full, but with only the first host of each kind.
 * Everything else is stored as a diff (see {@link BundleDiff}). After an intended change,
 * {@code -Dgoldens=update} regenerates the golden files. Review the diff before you
 * commit it.
 */
class GoldenTests {

	private static final Path GOLDENS = Path.of("src", "test", "resources", "goldens");

	private static final List<Persona> IN_FULL = List.of(Persona.MONITORING, Persona.SHOP);

	private static final Pattern FURTHER_HOST = Pattern.compile("[^/]+/hosts/[a-z]+[2-9]/.*");

	/** The version changes with every edit to the rules, even if no file is affected. */
	private static final Pattern RULES_VERSION = Pattern.compile("(?m)^rulesVersion: .*$");

	@BeforeAll
	static void update() throws IOException {
		if (!System.getProperty("goldens", "").equals("update")) {
			return;
		}
		for (String old : names()) {
			FileSystemUtils.deleteRecursively(GOLDENS.resolve(old));
		}
		for (Persona persona : IN_FULL) {
			for (Map.Entry<String, String> file : files(persona).entrySet()) {
				if (!FURTHER_HOST.matcher(file.getKey()).matches()) {
					Path path = GOLDENS.resolve(file.getKey());
					Files.createDirectories(path.getParent());
					Files.writeString(path, file.getValue());
				}
			}
		}
		for (Persona persona : Persona.values()) {
			Files.writeString(diff(persona), BundleDiff.write(files(persona), stored(persona)));
		}
	}

	@ParameterizedTest
	@EnumSource
	void everyFileMatchesItsGoldenFile(Persona persona) throws IOException {
		assertThat(changes(reviewed(persona), files(persona))).isEmpty();
	}

	@Test
	void reportsAChangedByteWithTheAffectedFiles() throws IOException {
		Map<String, String> files = files(Persona.OFFICE);
		files.replaceAll((path, text) -> path.endsWith("/etc/keepalived/keepalived.conf")
				? text.replace("vrrp_instance", "vrrp_instancE") : text);
		assertThat(changes(reviewed(Persona.OFFICE), files)).contains(
				"debian-13-simple-2w/hosts/pg1/etc/keepalived/keepalived.conf\n"
						+ "debian-13-simple-2w/hosts/pg2/etc/keepalived/keepalived.conf\n",
				"\n-vrrp_instance ", "\n+vrrp_instancE ");
	}

	@Test
	void hasNoUnusedGoldenFiles() throws IOException {
		assertThat(names()).containsExactlyInAnyOrderElementsOf(
				Stream
					.concat(IN_FULL.stream().map(Persona::shape),
							Stream.of(Persona.values()).map((persona) -> persona.shape() + ".diff"))
					.toList());
	}

	/** If two personas shared a file, the second would overwrite the first. */
	@Test
	void noTwoPersonasShareAFile() {
		assertThat(Persona.values()).extracting(Persona::shape).doesNotHaveDuplicates();
	}

	/** Lists all files except the reports, which have their own test. */
	private static List<String> names() throws IOException {
		try (Stream<Path> paths = Files.list(GOLDENS)) {
			return paths.map((path) -> path.getFileName().toString())
				.filter((name) -> !name.equals("reports"))
				.toList();
		}
	}

	private static Path diff(Persona persona) {
		return GOLDENS.resolve(persona.shape() + ".diff");
	}

	private static Map<String, String> files(Persona persona) {
		Map<String, String> files = new TreeMap<>();
		Components.bundle(persona.plan(), Map.of()).files().forEach((path, file) -> {
			// The checksums are computed from the other files, and BundlesTests verifies
			// the result.
			if (!path.equals("SHA256SUMS")) {
				files.put(persona.shape() + "/" + path,
						RULES_VERSION.matcher(file.text()).replaceAll("rulesVersion: any"));
			}
		});
		return files;
	}

	/**
	 * Returns the bundles that are stored in full, starting with the persona's design.
	 */
	private static Map<String, String> stored(Persona persona) throws IOException {
		Map<String, String> stored = new LinkedHashMap<>();
		for (Persona inFull : IN_FULL.stream()
			.sorted(Comparator.comparing((other) -> !sameDesign(other, persona)))
			.toList()) {
			try (Stream<Path> paths = Files.walk(GOLDENS.resolve(inFull.shape()))) {
				for (Path path : paths.filter(Files::isRegularFile).sorted().toList()) {
					stored.put(GOLDENS.relativize(path).toString(), Files.readString(path));
				}
			}
		}
		return stored;
	}

	private static boolean sameDesign(Persona one, Persona other) {
		return one.plan().shape().design() == other.plan().shape().design();
	}

	private static Map<String, String> reviewed(Persona persona) throws IOException {
		Map<String, String> files = BundleDiff.read(Files.readString(diff(persona)), stored(persona));
		files.keySet().removeIf((path) -> !path.startsWith(persona.shape() + "/"));
		return files;
	}

	/** Lists each change once, below the names of the affected files. */
	private static String changes(Map<String, String> reviewed, Map<String, String> files) {
		Map<String, String> paths = new LinkedHashMap<>();
		for (String path : BundleDiff.different(reviewed, files)) {
			List<String> before = BundleDiff.lines(reviewed.getOrDefault(path, ""));
			List<String> after = BundleDiff.lines(files.getOrDefault(path, ""));
			paths.merge(String.join("\n", UnifiedDiffUtils.generateUnifiedDiff("reviewed", "generated", before,
					DiffUtils.diff(before, after), 2)), path + "\n", String::concat);
		}
		return paths.entrySet()
			.stream()
			.map((change) -> change.getValue() + change.getKey())
			.collect(Collectors.joining("\n\n"));
	}

}
