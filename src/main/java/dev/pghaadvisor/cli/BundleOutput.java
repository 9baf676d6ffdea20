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
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.bundle.BundleFile;
import dev.pghaadvisor.bundle.GitIgnore;
import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.request.AnswersYaml;

/**
 * Writes a bundle to disk. In a folder, only files that still match the folder's
 * {@code SHA256SUMS} are replaced or removed. That list is written last, so the same
 * command finishes an interrupted run.
 */
final class BundleOutput {

	private static final String SUMS = "SHA256SUMS";

	/** Only accepts paths inside the folder and outside {@code secrets}. */
	private static final Pattern SUM = Pattern
		.compile("(?m)^([0-9a-f]{64}) {2}((?!secrets/)\\w[\\w.-]*+(?:/\\w[\\w.-]*+)*+)$");

	private static final Pattern CLUSTER = Pattern.compile("\"cluster\" : \"([^\"]+)\"");

	private static final Pattern MAJOR = Pattern.compile("\"postgresql-([0-9]+)\"");

	private final Bundle bundle;

	private final Path folder;

	/** The checksum of each file of the bundle that is in the folder now. */
	private final Map<String, String> shipped = new HashMap<>();

	/**
	 * Whether the folder's own answers.yaml is the input, so that its edits are wanted.
	 */
	private final boolean inPlace;

	BundleOutput(Bundle bundle, Path folder, boolean inPlace) throws IOException {
		this.inPlace = inPlace;
		this.bundle = bundle;
		this.folder = folder;
		SUM.matcher(text(SUMS)).results().forEach((line) -> this.shipped.put(line.group(2), line.group(1)));
	}

	/**
	 * Only the small zip has the cluster's firewall rules, but no script in each host's
	 * folder.
	 */
	static BundleKind kindIn(Path folder) throws IOException {
		Path list = folder.resolve(SUMS);
		String sums = Files.isRegularFile(list) ? new String(Files.readAllBytes(list), StandardCharsets.UTF_8) : "";
		if (sums.contains("  compose.yaml\n")) {
			return BundleKind.DEMO;
		}
		return (sums.contains("/firewall.nft\n") && !sums.contains("/install.sh\n")) ? BundleKind.CONFIGS
				: BundleKind.FULL;
	}

	private boolean isZip() {
		return this.folder.toString().toLowerCase(Locale.ROOT).endsWith(".zip") && !Files.isDirectory(this.folder);
	}

	/** Refuses to lose anything in the folder. */
	void check(boolean installed) throws IOException {
		if (installed) {
			refuseAnotherCluster();
		}
		refuseEdits();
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
	 * The other cluster needs its own files, and a rollback needs those of the old
	 * version.
	 */
	private void refuseAnotherCluster() throws IOException {
		String theirs = cluster(text("topology.json"));
		String ours = this.bundle.files().containsKey("topology.json")
				? cluster(this.bundle.file("topology.json").text()) : "another system";
		if (!theirs.isEmpty() && !theirs.equals(ours) && Files.exists(this.folder.resolve("secrets"))) {
			throw Refusal.notWritten(
					"%s has the secrets of the cluster %s, but these files are for %s. Choose another folder. For an upgrade, see UPGRADE.md."
						.formatted(this.folder.toAbsolutePath().normalize(), theirs, ours));
		}
	}

	/**
	 * Skipping the edited files instead would mix two bundles, which prepare.sh rejects.
	 */
	private void refuseEdits() throws IOException {
		List<String> edited = new ArrayList<>();
		for (BundleFile file : this.bundle.files().values()) {
			boolean replaceable = file.path().equals(SUMS) ? !this.shipped.isEmpty()
					: isAsShipped(file.path()) || this.inPlace && file.path().equals(AnswersYaml.NAME);
			if (Files.exists(this.folder.resolve(file.path()), LinkOption.NOFOLLOW_LINKS) && !replaceable
					&& !isCurrent(file) && !GitIgnore.isAt(file.path())) {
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
			if (GitIgnore.isAt(file.path())
					&& Files.isRegularFile(this.folder.resolve(file.path()), LinkOption.NOFOLLOW_LINKS)) {
				Files.writeString(this.folder.resolve(file.path()), GitIgnore.missingFrom(text(file.path())),
						StandardOpenOption.APPEND);
			}
			else if (!file.path().equals(SUMS) && !isCurrent(file)) {
				replace(this.folder.resolve(file.path()), file.bytes(), file.isRunnable());
			}
		}
		for (String path : this.shipped.keySet()) {
			if (!this.bundle.files().containsKey(path) && isAsShipped(path)) {
				Files.delete(this.folder.resolve(path));
			}
		}
		replace(this.folder.resolve(SUMS), this.bundle.file(SUMS).bytes(), false);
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

	private String text(String name) throws IOException {
		Path path = this.folder.resolve(name);
		return Files.isRegularFile(path) ? new String(Files.readAllBytes(path), StandardCharsets.UTF_8) : "";
	}

	private static String cluster(String topology) {
		return topology.isEmpty() ? "" : first(CLUSTER, topology) + " with PostgreSQL " + first(MAJOR, topology);
	}

	private static String first(Pattern pattern, String text) {
		return pattern.matcher(text).results().map((found) -> found.group(1)).findFirst().orElse("");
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
