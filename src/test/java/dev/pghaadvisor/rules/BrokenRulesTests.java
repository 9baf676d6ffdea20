package dev.pghaadvisor.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.SupportedChoices;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Values;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Each test folder contains the expected error message and the files that differ from the
 * "valid" folder. Alternatively, a change.yaml file describes a single edit to the
 * shipped rules. Run with -Dgoldens=update to regenerate the messages, then review them.
 */
class BrokenRulesTests {

	private static final Path CASES = Path.of("src/test/resources/broken-rules");

	/** Choices that match the "valid" folder. */
	private static final List<Choice<?>> KNOWN = List.of(
			new Choice.Asked<>("availability", Values.of(Map.of("best-effort", 0, "99.9", 1, "99.99", 2))),
			new Choice.Ruled<>("ttl", Values.numbers(20, 3600)));

	private static final String OPTION_FILE = "pooler.yaml";

	@TempDir
	Path folder;

	@TestFactory
	Stream<DynamicTest> brokenRuleFilesAreRefusedWithTheMessageWrittenDown() throws IOException {
		return list(CASES).stream()
			.filter((broken) -> !broken.getFileName().toString().equals("valid"))
			.map((broken) -> DynamicTest.dynamicTest(broken.getFileName().toString(), () -> check(broken)));
	}

	@Test
	void theBaselineFilesAreValid() throws Exception {
		assertThat(OwnFolders.load(CASES.resolve("valid"), KNOWN, List.of()).rules()).hasSize(3);
	}

	@Test
	void bundledFilesLoadIdenticallyFromAFolderAndFromTheJar() throws Exception {
		assertThat(RuleBook.load(Path.of("rules"), SupportedChoices.ALL).version())
			.isEqualTo(RuleBook.bundled().version())
			.matches("[0-9a-f]{16}");
		assertThat(OwnFolders.load(CASES.resolve("valid"), KNOWN, List.of()).version())
			.isNotEqualTo(RuleBook.bundled().version());
	}

	private void check(Path broken) throws IOException {
		Path target = Files.createDirectory(this.folder.resolve(broken.getFileName()));
		boolean shipped = Files.exists(broken.resolve("change.yaml"));
		copy(shipped ? Path.of("rules") : CASES.resolve("valid"), target);
		if (shipped) {
			change(target, broken.resolve("change.yaml"));
		}
		else {
			copy(broken, target);
		}
		List<String> optionFiles = shipped ? RuleFiles.OF_OPTIONS
				: Files.exists(broken.resolve(OPTION_FILE)) ? List.of(OPTION_FILE) : List.of();
		RuleFileException refused = catchThrowableOfType(RuleFileException.class,
				() -> OwnFolders.load(target, shipped ? SupportedChoices.ALL : KNOWN, optionFiles));
		assertThat(refused).isNotNull();
		String message = refused.getMessage() + "\n";
		Path expected = broken.resolve("expected.txt");
		if ("update".equals(System.getProperty("goldens"))
				&& (!Files.exists(expected) || file(Files.readString(expected)).equals(file(message)))) {
			Files.writeString(expected, message);
		}
		assertThat(message).isEqualTo(Files.readString(expected));
	}

	/** An error in another file must not be mistaken for the expected one. */
	private static String file(String message) {
		return message.split(":", 2)[0];
	}

	private static void copy(Path from, Path to) throws IOException {
		for (Path file : list(from)) {
			if (!file.endsWith("expected.txt")) {
				Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
			}
		}
	}

	private static void change(Path folder, Path change) throws IOException {
		JsonNode fields = new YAMLMapper().readTree(change);
		Path file = folder.resolve(fields.get("file").asString());
		String before = Files.readString(file);
		String after = before.replace(fields.get("text").asString(), fields.get("instead").asString());
		assertThat(after).isNotEqualTo(before);
		Files.writeString(file, after);
	}

	private static List<Path> list(Path folder) throws IOException {
		try (Stream<Path> files = Files.list(folder)) {
			return files.sorted().toList();
		}
	}

}
