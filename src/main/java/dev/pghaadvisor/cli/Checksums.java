package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

import dev.pghaadvisor.bundle.Sha256;

/** A folder's list of generated files. The text is empty if the folder has none. */
record Checksums(String text) {

	static final String NAME = "SHA256SUMS";

	/** Only accepts paths inside the folder and outside {@code secrets}. */
	private static final Pattern LINE = Pattern
		.compile("(?m)^([0-9a-f]{64}) {2}((?!secrets/)\\w[\\w.-]*+(?:/\\w[\\w.-]*+)*+)$");

	static Checksums in(Path folder) throws IOException {
		Path list = folder.resolve(NAME);
		return new Checksums(
				Files.isRegularFile(list) ? new String(Files.readAllBytes(list), StandardCharsets.UTF_8) : "");
	}

	Map<String, String> byPath() {
		Map<String, String> sums = new HashMap<>();
		LINE.matcher(this.text).results().forEach((line) -> sums.put(line.group(2), line.group(1)));
		return sums;
	}

	/** Returns whether a file has the content that was generated for a path. */
	boolean matches(String path, Path file) throws IOException {
		return Files.isRegularFile(file) && this.text.contains(Sha256.hex(Files.readAllBytes(file)) + "  " + path);
	}

}
