package dev.pghaadvisor.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Sha256;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** A user's folder, with what the user and the printed commands do to it. */
record Folder(Path path) {

	static Folder generated(Path path, String answers) throws IOException {
		Path input = Files.writeString(path.resolveSibling("input.yaml"), answers);
		Folder folder = new Folder(path);
		folder.bundle(0, input.toString());
		return folder;
	}

	static Folder installed(Path path, String answers) throws IOException {
		Folder folder = generated(path, answers);
		folder.write(Files.exists(path.resolve("interim")) ? "interim/secrets/replication" : "secrets/replication",
				"x");
		return folder;
	}

	/** Returns the preview or the refusal, without the line that counts the files. */
	String bundle(int status, String... options) {
		StringWriter out = new StringWriter();
		StringWriter errors = new StringWriter();
		String[] words = Stream.concat(Stream.of("bundle", "-o", this.path.toString()), Stream.of(options))
			.toArray(String[]::new);
		assertThat(Commands.run(new PrintWriter(out), new PrintWriter(errors), words)).as("%s%s", out, errors)
			.isEqualTo(status);
		return (status == 0) ? out.toString().replaceFirst("(Wrote|Would write) \\d+ files.*", "") : errors.toString();
	}

	String read(String name) throws IOException {
		return Files.readString(this.path.resolve(name));
	}

	void write(String name, String text) throws IOException {
		Files.createDirectories(this.path.resolve(name).resolveSibling("."));
		Files.writeString(this.path.resolve(name), text);
	}

	void edit(String pattern, String replacement) throws IOException {
		assertThat(read("answers.yaml")).containsPattern(pattern);
		write("answers.yaml", read("answers.yaml").replaceFirst(pattern, replacement));
	}

	void delete(String... folders) throws IOException {
		for (String name : folders) {
			FileSystemUtils.deleteRecursively(this.path.resolve(name));
		}
	}

	Map<Path, String> contents() throws IOException {
		Map<Path, String> sums = new TreeMap<>();
		try (Stream<Path> files = Files.walk(this.path)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				sums.put(file, Sha256.hex(Files.readAllBytes(file)));
			}
		}
		return sums;
	}

}
