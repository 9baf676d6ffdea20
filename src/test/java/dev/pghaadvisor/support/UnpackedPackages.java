package dev.pghaadvisor.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Debian packages and their missing dependencies, unpacked into the user's cache
 * directory. Unlike an installation, unpacking doesn't need root, start services or
 * change the system.
 */
public final class UnpackedPackages {

	/**
	 * This script also works without root, because apt only needs separate directories
	 * and lock files.
	 */
	private static final String UNPACK = """
			root=$1
			shift
			mkdir -p "$root/apt/lists/partial" "$root/apt/archives/partial"
			apt() {
				apt-get -q -y -o Dir::Cache="$root/apt" -o Dir::State::lists="$root/apt/lists" -o Debug::NoLocking=1 \\
					-o APT::Sandbox::User= -o Acquire::Languages=none "$@"
			}
			apt update
			apt install --download-only --no-install-recommends "$@"
			for package in "$root"/apt/archives/*.deb; do
				dpkg-deb --extract "$package" "$root"
			done
			rm -r "$root/apt"
			""";

	/** The directory that acts as {@code /} for the unpacked files. */
	private final Path root;

	private final List<String> libraries;

	private UnpackedPackages(Path root) {
		this.root = root;
		this.libraries = libraries(root);
	}

	/**
	 * Unpacks the packages, unless an earlier run already did. Throws
	 * {@link IllegalStateException} if the packages cannot be downloaded.
	 */
	public static UnpackedPackages of(List<String> packages) {
		String release = Command.of("sh", "-c", ". /etc/os-release; echo $ID-$VERSION_ID").run().orThrow().strip();
		String key = Integer.toHexString(Objects.hash(UNPACK, packages));
		return new UnpackedPackages(
				Cache.ofThisUser()
					.folder(release + "-" + packages.get(0) + "-" + key, (root) -> Command
						.of(Stream.concat(Stream.of("sh", "-euc", UNPACK, "unpack", root.toString()), packages.stream())
							.toList())
						.within(600)
						.run()
						.orThrow()));
	}

	/** Puts these programs first on a process's search path. */
	public void addTo(Map<String, String> environment) {
		// Use Debian's interpreters too, because the unpacked packages are built for
		// them.
		environment.merge("PATH", "/usr/sbin:/usr/bin:/sbin:/bin", (given, own) -> own + ":" + given);
		prepend(environment, "PATH", List.of("usr/sbin", "usr/bin", "sbin", "bin"));
		prepend(environment, "LD_LIBRARY_PATH", this.libraries);
		prepend(environment, "PYTHONPATH", List.of("usr/lib/python3/dist-packages"));
		// Only an installation compiles Debian's modules. Without Python's cache, each
		// start of Ansible would compile them again.
		environment.put("PYTHONDONTWRITEBYTECODE", "");
	}

	/** The path of a package's file, either unpacked or already installed. */
	public Path file(String path) {
		Path unpacked = this.root.resolve(path.substring(1));
		return Files.exists(unpacked) ? unpacked : Path.of(path);
	}

	private void prepend(Map<String, String> environment, String name, List<String> folders) {
		String own = folders.stream()
			.map((folder) -> this.root.resolve(folder).toString())
			.collect(Collectors.joining(":"));
		environment.merge(name, own, (given, added) -> given.contains(added) ? given : added + ":" + given);
	}

	/**
	 * Some packages keep their libraries in a subdirectory of the multiarch directory.
	 */
	private static List<String> libraries(Path root) {
		try (Stream<Path> folders = Files.find(root, 5, (path, attributes) -> attributes.isDirectory()
				&& path.toString().matches(".*/lib/[^/]+-linux-gnu(/[^/]+)?"))) {
			return folders.map((folder) -> root.relativize(folder).toString()).sorted().toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot list " + root, ex);
		}
	}

}
