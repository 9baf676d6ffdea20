package dev.pghaadvisor.support;

import java.io.File;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A program that a test runs, and the Debian package that provides it.
 *
 * @param program the file name to look for on the PATH and in Debian's sbin folders
 * @param debianPackage the apt package name
 * @param oldest the oldest version that works, or empty if any version does
 */
public record Tool(String program, String debianPackage, String oldest) {

	private static final Pattern VERSION = Pattern.compile("\\d+([.]\\d+)+");

	private static final Map<Path, Version> VERSIONS = new ConcurrentHashMap<>();

	Tool(String program, String debianPackage) {
		this(program, debianPackage, "");
	}

	/** Finds the program that a shell would start, unless that one is too old. */
	Optional<Path> installed() {
		return on(String.join(File.pathSeparator, System.getenv().getOrDefault("PATH", ""), "/usr/local/sbin",
				"/usr/sbin", "/sbin"));
	}

	Optional<Path> on(String searchPath) {
		return Stream.of(searchPath.split(File.pathSeparator))
			.filter((folder) -> !folder.isEmpty())
			.map((folder) -> new File(folder, this.program))
			.filter((file) -> file.isFile() && file.canExecute())
			.map((file) -> file.toPath().toAbsolutePath())
			.findFirst()
			.filter(this::isRecent);
	}

	boolean isRecent(Path file) {
		return this.oldest.isEmpty()
				|| VERSIONS.computeIfAbsent(file, Tool::version).compareTo(Version.parse(this.oldest)) >= 0;
	}

	/** Says what to install, such as "bash 4.4 or later". */
	String wanted() {
		return this.debianPackage + (this.oldest.isEmpty() ? "" : " " + this.oldest + " or later");
	}

	/** A program that doesn't start counts as version 0. */
	private static Version version(Path file) {
		try {
			Output output = Command.of(List.of(file.toString(), file.endsWith("openssl") ? "version" : "--version"))
				.run();
			Matcher number = VERSION.matcher(output.text());
			return Version.parse((!output.failed() && number.find()) ? number.group() : "0");
		}
		catch (UncheckedIOException ex) {
			return Version.parse("0");
		}
	}

}
