package dev.pghaadvisor.bundle;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import org.apache.commons.io.function.Uncheck;
import org.springframework.core.io.ClassPathResource;

/** The files in {@code src/bundle/ansible}, which bundles get unchanged. */
final class AnsibleFiles {

	/** The first file that an import names, even inside an expression. */
	private static final Pattern IMPORT = Pattern
		.compile("ansible[.]builtin[.](?:import_playbook|import_tasks|include_tasks): .*?([\\w./-]+[.]yml)");

	private static final Map<String, Optional<String>> SOURCES = new ConcurrentHashMap<>();

	private AnsibleFiles() {
	}

	static boolean has(String path) {
		return SOURCES.computeIfAbsent(path, AnsibleFiles::read).isPresent();
	}

	static BundleFile copy(String path) {
		return BundleFile.plain(path, SOURCES.computeIfAbsent(path, AnsibleFiles::read)
			.orElseThrow(() -> new IllegalArgumentException("There is no Ansible file named " + path)));
	}

	/** Adds every play and task file that a folder's playbooks import. */
	static List<BundleFile> withImports(List<BundleFile> folder) {
		List<BundleFile> files = new ArrayList<>(folder);
		Set<String> paths = new HashSet<>(folder.stream().map(BundleFile::path).toList());
		for (int i = 0; i < files.size(); i++) {
			BundleFile file = files.get(i);
			if (file.path().endsWith(".yml") && !file.path().startsWith("hosts/")) {
				IMPORT.matcher(file.text())
					.results()
					.map((found) -> URI.create(file.path()).resolve(found.group(1)).getPath())
					.filter(paths::add)
					.forEach((path) -> files.add(copy(path)));
			}
		}
		return files;
	}

	private static Optional<String> read(String path) {
		return Optional.of(new ClassPathResource("/ansible/" + path, AnsibleFiles.class))
			.filter(ClassPathResource::exists)
			.map((file) -> Uncheck.get(() -> file.getContentAsString(StandardCharsets.UTF_8),
					() -> "Cannot read the Ansible file " + path));
	}

}
