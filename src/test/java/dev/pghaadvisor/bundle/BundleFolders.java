package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.component.ExamplePlan;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.support.Heavy;
import dev.pghaadvisor.support.Requirement;

import static org.assertj.core.api.Assertions.assertThat;

/** Unpacks bundles into folders, runs commands there and reads the resulting files. */
final class BundleFolders {

	private BundleFolders() {
	}

	static Path unpack(Path folder, String name, Design design, String... roles) throws IOException {
		return unpack(folder.resolve(name),
				Components.bundle(ExamplePlan.of(design, Map.of(), Map.of("databaseRoles", List.of(roles))), Map.of()));
	}

	static Path unpack(Path bundle, Bundle content) throws IOException {
		for (BundleFile file : content.files().values()) {
			Path path = bundle.resolve(file.path());
			Files.createDirectories(path.getParent());
			Files.write(path, file.bytes());
		}
		return bundle;
	}

	static int openssl(Path folder, String... words) throws Exception {
		return start(folder, Stream.concat(Stream.of("openssl"), Stream.of(words)).toArray(String[]::new));
	}

	static int run(Path folder, String... words) throws Exception {
		return start(folder, Stream.concat(Stream.of("sh"), Stream.of(words)).toArray(String[]::new));
	}

	static int start(Path folder, String... command) throws Exception {
		// Java searches the parent's PATH, but env searches the child's PATH.
		ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("env"), Stream.of(command)).toList())
			.directory(folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.DISCARD);
		Requirement.SHELL.addTo(builder.environment());
		Process process = builder.start();
		assertThat(process.waitFor(Heavy.HANG_MINUTES, TimeUnit.MINUTES)).isTrue();
		return process.exitValue();
	}

	static Map<String, String> content(Path folder) throws IOException {
		Map<String, String> content = new TreeMap<>();
		try (Stream<Path> paths = Files.walk(folder)) {
			for (Path path : paths.filter(Files::isRegularFile).toList()) {
				content.put(folder.relativize(path).toString(),
						new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
			}
		}
		return content;
	}

	static String mode(Path path) throws IOException {
		return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
	}

}
