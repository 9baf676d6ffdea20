package dev.pghaadvisor.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The source tree, excluding build output and runtime files.
 *
 * @param folder the directory that contains {@code pom.xml}
 */
public record WorkingTree(Path folder) {

	/** Used instead of {@code .gitignore} if the source tree isn't a Git checkout. */
	private static final Set<String> LEFTOVERS = Set.of(".git", "target", "data");

	public static WorkingTree here() {
		return new WorkingTree(Path.of("").toAbsolutePath());
	}

	/** Copies the files that a clone would contain if everything were committed. */
	public void copyTo(Path target) {
		try {
			for (Path file : files()) {
				Path copy = target.resolve(this.folder.relativize(file));
				Files.createDirectories(copy.getParent());
				Files.copy(file, copy);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot copy " + this.folder, ex);
		}
	}

	private List<Path> files() throws IOException {
		Output known = Command
			.of("sh", "-c", "git ls-files -z --cached --others --exclude-standard --deduplicate 2>/dev/null")
			.in(this.folder)
			.run();
		if (Files.exists(this.folder.resolve(".git")) && !known.failed()) {
			// Git still lists deleted files until the deletion is committed.
			return Stream.of(known.text().split("\0")).map(this.folder::resolve).filter(Files::isRegularFile).toList();
		}
		try (Stream<Path> all = Files.walk(this.folder)) {
			return all.filter((path) -> !LEFTOVERS.contains(this.folder.relativize(path).getName(0).toString()))
				.filter(Files::isRegularFile)
				.toList();
		}
	}

}
