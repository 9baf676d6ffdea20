package dev.pghaadvisor.bundle;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * A file in a bundle.
 *
 * @param path path relative to the bundle's folder, with slashes
 * @param mode Unix permission bits, 0644 or 0755
 * @param bytes the content, never changed after construction
 */
public record BundleFile(String path, int mode, byte[] bytes) {

	private static final Pattern PATH = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*+(/[A-Za-z0-9_][A-Za-z0-9._-]*+)*+");

	static final int PLAIN = 0644;

	static final int RUNNABLE = 0755;

	/**
	 * @throws IllegalArgumentException if the path could escape the bundle's folder, or
	 * the mode is neither 0644 nor 0755
	 */
	public BundleFile {
		if (!PATH.matcher(GitFiles.isAt(path) ? path.replaceFirst("[.](?=git\\w+$)", "") : path).matches()) {
			throw new IllegalArgumentException("Invalid bundle path: " + path);
		}
		if (mode != PLAIN && mode != RUNNABLE) {
			throw new IllegalArgumentException("Mode of " + path + " is neither 0644 nor 0755");
		}
	}

	/**
	 * Where a file below hosts/NAME/ is installed. The result has no slash if the file
	 * stays in the bundle's folder.
	 */
	public static String onHost(String path) {
		String rest = path.substring(path.indexOf('/', "hosts/".length()) + 1);
		return rest.contains("/") ? "/" + rest : rest;
	}

	public boolean isRunnable() {
		return this.mode == RUNNABLE;
	}

	/** The content read as UTF-8. */
	public String text() {
		return new String(this.bytes, StandardCharsets.UTF_8);
	}

	static BundleFile plain(String path, String text) {
		return new BundleFile(path, PLAIN, text.getBytes(StandardCharsets.UTF_8));
	}

	static BundleFile runnable(String path, String text) {
		return new BundleFile(path, RUNNABLE, text.getBytes(StandardCharsets.UTF_8));
	}

}
