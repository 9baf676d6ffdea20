package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import gg.jte.TemplateException;

/**
 * The generated content of a bundle. Files that never vary are only listed, in a file
 * named {@code COPIED} for each host and site.
 */
final class Snapshot {

	private static final Pattern FOLDER = Pattern.compile("^(second/)?(hosts/[^/]+/)?");

	/** The version changes with every edit to the rules, even if no file is affected. */
	private static final Pattern RULES_VERSION = Pattern.compile("(?m)^rulesVersion: .*$");

	/** An installed file, a folder or a service in topology.json. */
	private static final Pattern ENTRY = Pattern.compile("\\{\n +(\"(?:path|host)\" .*\n(?: +\".*\n)+) +}");

	private static final Set<String> FIXED_PLAYS = fixedPlays();

	private Snapshot() {
	}

	static Map<String, String> of(String name, Bundle bundle) {
		Map<String, String> files = new TreeMap<>();
		bundle.files().forEach((path, file) -> {
			if (isProgram(file) || (Playbooks.isOne(file) && FIXED_PLAYS.contains(file.text().strip()))) {
				String inside = FOLDER.matcher(path).replaceFirst("");
				files.merge(name + "/" + path.substring(0, path.length() - inside.length()) + "COPIED", inside + "\n",
						String::concat);
			}
			// The checksums follow from the other files, and BundlesTests verifies them.
			else if (!path.endsWith("SHA256SUMS")) {
				files.put(name + "/" + path, path.endsWith("topology.json") ? compact(file.text())
						: RULES_VERSION.matcher(file.text()).replaceAll("rulesVersion: any"));
			}
		});
		return files;
	}

	static boolean isProgram(BundleFile file) {
		return file.path().endsWith(".py");
	}

	private static String compact(String topology) {
		return ENTRY.matcher(topology)
			.replaceAll(
					(entry) -> Matcher.quoteReplacement("\n      { " + entry.group(1).replaceAll("\n *", " ") + "}"))
			.replace(" \n", "\n");
	}

	/** A template that renders without a cluster gives every bundle the same text. */
	private static Set<String> fixedPlays() {
		Set<String> texts = new HashSet<>();
		sources().forEach((path, text) -> {
			try {
				texts.add((path.startsWith("jte/") ? Templates.render(path.replaceAll("^jte/|\\.jte$", ""), Map.of())
						: text)
					.strip());
			}
			catch (TemplateException ex) {
				// The template reads its parameters, so its result belongs in the
				// goldens.
			}
		});
		return texts;
	}

	/** Returns the templates and YAML resources, by their path in {@code src/main}. */
	static Map<String, String> sources() {
		try {
			Map<String, String> sources = BundleFolders.content(Path.of("src", "main"));
			sources.keySet().removeIf((path) -> !path.matches("jte/.*\\.jte|resources/.*\\.yml"));
			return sources;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
