package dev.pghaadvisor.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.SetupReader;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.paste.Paste;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.yaml.FileText;

/** Reads the files to review. In a folder, only recognised config files count. */
final class ReviewFiles {

	/** Manuals quote config files, and these folders hold no config. */
	private static final Pattern SKIPPED = Pattern.compile(
			"[.].+|secrets|node_modules|(?:[A-Z_]+|report|adr)[.](?:md|html)|.*[.](?:py|pem|crt|key|zip|gz|jar|log|bak|orig|dpkg-\\w+)|.*~");

	private static final int MOST_VISITED = 10_000;

	private final List<Upload> uploads = new ArrayList<>();

	private ReviewFiles() {
	}

	static List<Upload> read(List<Path> paths) {
		ReviewFiles files = new ReviewFiles();
		for (Path path : paths) {
			try {
				if (Files.isDirectory(path)) {
					files.addFolder(path);
				}
				else {
					files.add(upload(path));
				}
			}
			catch (IOException ex) {
				throw Refusal.badInput(((ex instanceof FileSystemException failed) ? failed.getFile() : path) + ": "
						+ Refusal.cause(ex));
			}
		}
		return files.uploads;
	}

	private void add(Upload upload) {
		this.uploads.add(upload);
		Upload.checkLimits(this.uploads);
	}

	private static Upload upload(Path path) throws IOException {
		boolean piped = path.toString().equals("-");
		try (InputStream in = piped ? System.in : Files.newInputStream(path)) {
			byte[] bytes = in.readNBytes(Upload.MAX_BYTES + 1);
			if (bytes.length > Upload.MAX_BYTES) {
				throw UnreadableInputException.tooLarge();
			}
			return new Upload(piped ? "standard input" : path.toString(), FileText.decoded(bytes));
		}
	}

	private void addFolder(Path folder) throws IOException {
		List<Path> files = new ArrayList<>();
		list(folder, files);
		List<Upload> scripts = new ArrayList<>();
		for (Path file : files) {
			Upload upload = upload(file);
			Set<Passage.Kind> kinds = kinds(upload);
			if (kinds.contains(Passage.Kind.SCRIPT) && (kinds.size() == 1 || upload.text().startsWith("#!"))) {
				scripts.add(upload);
			}
			else if (!kinds.isEmpty() && isConfig(upload)) {
				add(upload);
			}
		}
		// Other scripts than Keepalived's say nothing about the cluster.
		String keepalived = this.uploads.stream()
			.map(Upload::text)
			.filter((text) -> text.contains("vrrp_script"))
			.collect(Collectors.joining());
		scripts.stream()
			.filter((script) -> files.size() <= 2 || keepalived.contains("/" + Path.of(script.name()).getFileName())
					|| (scripts.size() == 1 && !keepalived.isEmpty()))
			.forEach(this::add);
	}

	private static Set<Passage.Kind> kinds(Upload upload) {
		try {
			return Paste.split(upload).stream().map(Passage::kind).collect(Collectors.toSet());
		}
		catch (UnreadableInputException ex) {
			return Set.of();
		}
	}

	private static boolean isConfig(Upload upload) {
		SetupReader reader = new SetupReader(List.of(upload));
		return !reader.recognised().isEmpty()
				|| reader.notes().stream().anyMatch((note) -> !note.key().equals("note.not-recognised"));
	}

	private static void list(Path folder, List<Path> files) throws IOException {
		try (Stream<Path> entries = Files.list(folder)) {
			for (Path entry : entries.sorted().toList()) {
				if (SKIPPED.matcher(String.valueOf(entry.getFileName())).matches()) {
					continue;
				}
				if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
					list(entry, files);
				}
				else if (Files.isRegularFile(entry) && Files.size(entry) <= Upload.MAX_BYTES) {
					files.add(entry);
				}
				if (files.size() > MOST_VISITED) {
					throw Refusal.badInput(folder + ": The folder has more than " + MOST_VISITED
							+ " files. Name the config files instead.");
				}
			}
		}
	}

}
