package dev.pghaadvisor.bundle;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

	private Snapshot() {
	}

	static Map<String, String> of(String name, Bundle bundle) {
		Map<String, String> files = new TreeMap<>();
		bundle.files().forEach((path, file) -> {
			if (isProgram(file) || Playbooks.hasTasks(file)) {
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

}
