package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.bundle.GitFiles;
import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.request.AnswersYaml;

/**
 * Writes a bundle to disk. In a folder, only files that still match the folder's
 * {@code SHA256SUMS} are replaced or removed. That list is written last, so the same
 * command finishes an interrupted run.
 */
final class BundleOutput {

	private final Bundle bundle;

	private final Path folder;

	/** The checksum of each file of the bundle that is in the folder now. */
	private final Map<String, String> shipped;

	/**
	 * Whether the folder's own answers.yaml is the input, so that its edits are wanted.
	 */
	private final boolean inPlace;

	BundleOutput(Bundle bundle, Path folder, boolean inPlace) throws IOException {
		this.inPlace = inPlace;
		this.bundle = bundle;
		this.folder = folder;
		this.shipped = Checksums.in(folder).byPath();
	}

	private boolean isZip() {
		return this.folder.toString().toLowerCase(Locale.ROOT).endsWith(".zip") && !Files.isDirectory(this.folder);
	}

	void write() throws IOException {
		if (isZip()) {
			replace(this.folder, this.bundle.zip(), false);
			return;
		}
		Files.createDirectories(this.folder);
		update();
	}

	/**
	 * Skipping the edited files instead would mix two bundles, which prepare.sh rejects.
	 */
	void refuseEdits() throws IOException {
		List<String> edited = new ArrayList<>();
		for (BundleFile file : this.bundle.files().values()) {
			boolean replaceable = file.path().equals(Checksums.NAME) ? !this.shipped.isEmpty()
					: isAsShipped(file.path()) || this.inPlace && file.path().equals(AnswersYaml.NAME);
			if (Files.exists(this.folder.resolve(file.path()), LinkOption.NOFOLLOW_LINKS) && !replaceable
					&& !isCurrent(file) && !GitFiles.isAt(file.path())) {
				edited.add(this.folder.resolve(file.path()).toString());
			}
		}
		if (!edited.isEmpty()) {
			throw Refusal.notWritten("Nothing was written, because these files were edited or aren't from a bundle:\n  "
					+ String.join("\n  ", edited)
					+ "\nMove them elsewhere and run this command again. Then repeat your edits after prepare.sh."
					+ (edited.contains(this.folder.resolve(AnswersYaml.NAME).toString())
							? " To apply the folder's own answers.yaml, run bundle there without a file." : ""));
		}
	}

	private void update() throws IOException {
		for (BundleFile file : this.bundle.files().values()) {
			Path path = this.folder.resolve(file.path());
			if (GitFiles.isAt(file.path()) && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
				String own = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
				Files.writeString(path, GitFiles.missingFrom(own, file), StandardOpenOption.APPEND);
			}
			else if (!file.path().equals(Checksums.NAME) && !isCurrent(file)) {
				replace(path, file.bytes(), file.isRunnable());
			}
		}
		for (String path : this.shipped.keySet()) {
			if (!this.bundle.files().containsKey(path) && isAsShipped(path)) {
				Files.delete(this.folder.resolve(path));
			}
		}
		replace(this.folder.resolve(Checksums.NAME), this.bundle.file(Checksums.NAME).bytes(), false);
	}

	private boolean isCurrent(BundleFile file) throws IOException {
		Path path = this.folder.resolve(file.path());
		return Files.isRegularFile(path) && Arrays.equals(Files.readAllBytes(path), file.bytes());
	}

	private boolean isAsShipped(String name) throws IOException {
		Path path = this.folder.resolve(name);
		return Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
				&& Sha256.hex(Files.readAllBytes(path)).equals(this.shipped.get(name));
	}

	/** A half-written file would look like an edit to the next run. */
	static void replace(Path path, byte[] bytes, boolean runnable) throws IOException {
		Path partial = path.toAbsolutePath().resolveSibling("." + path.getFileName() + ".partial");
		Files.createDirectories(partial.resolveSibling("."));
		try {
			Files.write(partial, bytes);
			partial.toFile().setExecutable(runnable, false);
			Files.move(partial, path, StandardCopyOption.ATOMIC_MOVE);
		}
		finally {
			Files.deleteIfExists(partial);
		}
	}

}
