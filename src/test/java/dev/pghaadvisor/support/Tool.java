package dev.pghaadvisor.support;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A program that a test runs, and the Debian package that provides it.
 *
 * @param program the file name to look for in PATH and Debian's sbin directories
 * @param debianPackage the apt package name
 */
public record Tool(String program, String debianPackage) {

	private static final String FOLDERS = System.getenv().getOrDefault("PATH", "")
			+ ":/usr/local/sbin:/usr/sbin:/sbin:/usr/bin:/bin";

	/** The installed program's path. */
	Optional<Path> installed() {
		return Stream.of(FOLDERS.split(":"))
			.filter((folder) -> !folder.isEmpty())
			.map((folder) -> Path.of(folder, this.program))
			.filter(Files::isExecutable)
			.findFirst();
	}

}
