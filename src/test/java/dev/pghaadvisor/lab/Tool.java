package dev.pghaadvisor.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A program a test starts and the Debian package that provides it.
 *
 * @param program file name, searched in PATH and Debian's sbin folders
 * @param debianPackage name as apt knows it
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
