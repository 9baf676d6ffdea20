package dev.pghaadvisor.rules;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.pghaadvisor.yaml.Nearest;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.io.function.Uncheck;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;

/**
 * The contents of the rule files, by file name.
 *
 * @param texts the text of each file
 * @param optionFiles the names of the option files, each containing one option's
 * questions, settings and rules
 * @param added the names of the missing files that were taken from the shipped rules
 */
record RuleFiles(SortedMap<String, String> texts, List<String> optionFiles, Set<String> added) {

	static final String QUESTIONNAIRE = "questionnaire.yaml";

	static final String SETTINGS = "settings.yaml";

	static final String SOURCES = "sources.yaml";

	static final String WIZARD = "wizard.yaml";

	static final String PRESETS = "presets.yaml";

	/** This file is optional because it contains only test cases. */
	static final String SITUATIONS = "situations.yaml";

	/**
	 * The files that contain rules. The settings.yaml file also declares the settings.
	 */
	static final List<String> RULES = List.of("design.yaml", "timers.yaml", SETTINGS, "warnings.yaml");

	/** Rule files for optional features, each with its questions, settings and rules. */
	static final List<String> OF_OPTIONS = List.of("backups.yaml", "extensions.yaml", "import.yaml", "logs.yaml",
			"monitoring.yaml", "pooler.yaml", "reporting.yaml", "standby.yaml", "tls.yaml", "versions.yaml",
			"watchdog.yaml");

	private static final String BUNDLED = "/advisor-rules/";

	static RuleFiles bundled() {
		SortedMap<String, String> texts = new TreeMap<>();
		for (String name : names(OF_OPTIONS)) {
			Resource file = new ClassPathResource(BUNDLED + name, RuleFiles.class);
			if (!file.exists()) {
				throw new IllegalStateException("The advisor was packaged without " + name);
			}
			texts.put(name, Uncheck.apply(file::getContentAsString, StandardCharsets.UTF_8));
		}
		return new RuleFiles(texts, OF_OPTIONS, Set.of());
	}

	/** Reads a folder and uses the shipped version of any missing file. */
	static RuleFiles completed(Path folder) throws RuleFileException {
		SortedMap<String, String> own = read(folder, OF_OPTIONS);
		if (own.isEmpty()) {
			throw new RuleFileException(List.of("No rule files found in " + folder.toAbsolutePath()
					+ ". Expected one of: " + String.join(", ", RULES) + ", " + QUESTIONNAIRE));
		}
		SortedMap<String, String> texts = new TreeMap<>(bundled().texts);
		texts.remove(SITUATIONS);
		Set<String> added = new HashSet<>(texts.keySet());
		added.removeAll(own.keySet());
		texts.putAll(own);
		return new RuleFiles(texts, OF_OPTIONS, added);
	}

	private static List<String> names(List<String> optionFiles) {
		return Stream.of(RULES, optionFiles, List.of(QUESTIONNAIRE, SOURCES, PRESETS, SITUATIONS, WIZARD))
			.flatMap(List::stream)
			.sorted()
			.toList();
	}

	static SortedMap<String, String> read(Path folder, List<String> optionFiles) throws RuleFileException {
		if (!Files.isDirectory(folder)) {
			throw new RuleFileException(List.of("There is no folder at " + folder.toAbsolutePath()));
		}
		SortedMap<String, String> texts = new TreeMap<>();
		List<String> problems = new ArrayList<>();
		for (String name : yaml(folder)) {
			if (!names(optionFiles).contains(name)) {
				// A file with a misspelt name would otherwise be ignored silently.
				problems.add(name + ": Unknown rule file: " + Nearest.hint(name, names(optionFiles)));
				continue;
			}
			try {
				texts.put(name, Files.readString(folder.resolve(name)));
			}
			catch (IOException ex) {
				problems.add(name + ((ex instanceof CharacterCodingException) ? ": Not UTF-8" : ": Cannot be read"));
			}
		}
		if (!problems.isEmpty()) {
			throw new RuleFileException(problems);
		}
		return texts;
	}

	private static List<String> yaml(Path folder) throws RuleFileException {
		// A folder that was copied from an earlier release has its examples beside the
		// rules.
		try (Stream<Path> files = Files.list(folder)) {
			return files.map((file) -> file.getFileName().toString())
				.filter((name) -> name.matches(".+[.]ya?ml") && !name.endsWith(".examples.yaml"))
				.sorted()
				.toList();
		}
		catch (IOException ex) {
			throw new RuleFileException(List.of("The rule folder can't be read"));
		}
	}

	/** The first 64 bits of a SHA-256 hash of the rule files' names and contents. */
	String version() {
		SortedMap<String, String> deciding = new TreeMap<>(this.texts);
		deciding.remove(SITUATIONS);
		StringBuilder all = new StringBuilder();
		deciding.forEach((name, text) -> all.append(name + "\0" + text.length() + "\0").append(text));
		return DigestUtils.sha256Hex(all.toString()).substring(0, 16);
	}

}
