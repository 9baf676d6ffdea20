package dev.pghaadvisor.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.SetupReader;
import dev.pghaadvisor.review.edit.FileDiff;
import dev.pghaadvisor.review.paste.Collected;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.paste.Paste;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.yaml.FileText;

/** Reads the files to review. In a folder, only recognised config files count. */
final class ReviewFiles {

	/** Manuals quote config files, and these folders hold no config. */
	private static final Pattern SKIPPED = Pattern.compile(
			"[.](?!env$).+|secrets|node_modules|topology[.]json|(?:[A-Z_]+|report|adr)[.](?:md|html)|.*[.](?:py|png|jpe?g|pem|crt|key|zip|gz|jar|log|bak|orig|dpkg-\\w+)|.*~");

	private static final Pattern PLAYBOOK = Pattern.compile("(?m)^- (?:name|hosts|import_playbook):");

	private static final int MOST_VISITED = 10_000;

	private final List<Upload> uploads = new ArrayList<>();

	private final Set<String> skipped = new TreeSet<>();

	private final Set<String> notUtf8 = new HashSet<>();

	private final Set<String> utf16 = new HashSet<>();

	private ReviewFiles() {
	}

	static ReviewFiles read(List<Path> paths) {
		ReviewFiles files = new ReviewFiles();
		for (Path path : paths) {
			try {
				if (Files.isDirectory(path)) {
					files.addFolder(path);
				}
				else {
					files.add(files.upload(path));
				}
			}
			catch (IOException ex) {
				throw Refusal.badInput(((ex instanceof FileSystemException failed) ? failed.getFile() : path) + ": "
						+ Refusal.cause(ex));
			}
		}
		return files;
	}

	List<Upload> uploads() {
		return this.uploads;
	}

	/** The names of the files in folders that were opened, but not recognised. */
	List<String> skipped() {
		return List.copyOf(this.skipped);
	}

	/** In another encoding, only ASCII lines can have the same bytes as in the diff. */
	boolean canPatch(FileDiff diff) {
		return !this.utf16.contains(diff.file()) && (!this.notUtf8.contains(diff.file()) || diff.hunks()
			.stream()
			.flatMap((hunk) -> hunk.rows().stream())
			.allMatch(StandardCharsets.US_ASCII.newEncoder()::canEncode));
	}

	private void add(Upload upload) {
		this.uploads.add(upload);
		Upload.checkLimits(this.uploads);
	}

	private Upload upload(Path path) throws IOException {
		boolean piped = path.toString().equals("-");
		try (InputStream in = piped ? System.in : Files.newInputStream(path)) {
			byte[] bytes = in.readNBytes(Upload.MAX_BYTES + 1);
			if (bytes.length > Upload.MAX_BYTES) {
				throw UnreadableInputException.tooLarge();
			}
			String text = FileText.decoded(bytes);
			String utf8 = new String(bytes, StandardCharsets.UTF_8);
			// A diff of the first line needs the byte-order mark.
			Upload upload = new Upload(piped ? "standard input" : path.toString(),
					utf8.equals("\ufeff" + text) ? utf8 : text);
			if (!Arrays.equals(upload.text().getBytes(StandardCharsets.UTF_8), bytes)) {
				(utf8.contains("\0") ? this.utf16 : this.notUtf8).add(upload.name());
			}
			return upload;
		}
	}

	private void addFolder(Path folder) throws IOException {
		List<Path> files = new ArrayList<>();
		list(folder, files);
		List<Upload> scripts = new ArrayList<>();
		for (Path file : files) {
			Upload upload = upload(file);
			if (PLAYBOOK.matcher(upload.text()).find() && !upload.text().contains("\nrestapi:")
					&& upload.name().matches(".*[.]ya?ml")) {
				continue;
			}
			Set<Passage.Kind> kinds = kinds(upload);
			if (kinds.contains(Passage.Kind.SCRIPT) && !configuresPatroni(upload)
					&& (kinds.size() == 1 || upload.text().startsWith("#!"))) {
				scripts.add(upload);
			}
			else if (!upload.text().contains("\0") && isConfig(upload)) {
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
		Set<String> read = this.uploads.stream().map(Upload::name).collect(Collectors.toSet());
		files.stream()
			.filter((file) -> !read.contains(file.toString()))
			.forEach((file) -> this.skipped.add(new Upload(String.valueOf(file.getFileName()), "").name()));
	}

	/** A container's entry point can write Patroni's file or set its variables. */
	private static boolean configuresPatroni(Upload script) {
		return script.text().contains("export PATRONI_RESTAPI_CONNECT_ADDRESS=")
				|| (script.name().contains("entrypoint") && script.text().contains("\nrestapi:"));
	}

	private static Set<Passage.Kind> kinds(Upload upload) {
		try {
			return Paste.split(upload)
				.stream()
				.map(Passage::kind)
				.filter((kind) -> kind != Passage.Kind.UNKNOWN)
				.collect(Collectors.toSet());
		}
		catch (UnreadableInputException ex) {
			return Set.of();
		}
	}

	private static boolean isConfig(Upload upload) {
		try {
			SetupReader reader = new SetupReader(Collected.unpack(List.of(upload)));
			return !reader.recognised().isEmpty() || !reader.unread().isEmpty()
					|| reader.notes()
						.stream()
						.anyMatch((note) -> note.key().matches("note[.](template|invalid|indentation|diff)"));
		}
		catch (UnreadableInputException ex) {
			return ex.overLimit();
		}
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
