package dev.pghaadvisor.bundle;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.Deflater;

import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;

/** One cluster's files, sorted by path and available as a reproducible zip archive. */
public final class Bundle {

	/** The earliest timestamp that the zip format supports, without a time zone. */
	private static final LocalDateTime TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

	private static final int REGULAR_FILE = 0100000;

	/** Enough bytes for the two headers of an entry. */
	private static final int HEADERS = 512;

	private final String name;

	private final SortedMap<String, BundleFile> files;

	public Bundle(String name, Collection<BundleFile> files) {
		this.name = name;
		TreeMap<String, BundleFile> sorted = new TreeMap<>();
		for (BundleFile file : files) {
			if (sorted.put(file.path(), file) != null) {
				throw new IllegalArgumentException("Two files have the path " + file.path());
			}
		}
		this.files = Collections.unmodifiableSortedMap(sorted);
	}

	/** The folder inside the zip: {@code <cluster>-<design>}. */
	public String name() {
		return this.name;
	}

	/** All files, keyed by their path relative to {@link #name()}. */
	public SortedMap<String, BundleFile> files() {
		return this.files;
	}

	/**
	 * Returns the file at the given path. Throws {@link IllegalArgumentException} if the
	 * file doesn't exist.
	 */
	public BundleFile file(String path) {
		BundleFile file = this.files.get(path);
		if (file == null) {
			throw new IllegalArgumentException("No " + path + " in this bundle");
		}
		return file;
	}

	/** Builds the zip with sorted entries, a fixed timestamp and Unix file modes. */
	public byte[] zip() {
		// The channel copies its whole content whenever it grows, and it grows in tiny
		// steps.
		SeekableInMemoryByteChannel bytes = new SeekableInMemoryByteChannel(
				this.files.values().stream().mapToInt((file) -> file.bytes().length / 2 + HEADERS).sum());
		try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(bytes)) {
			zip.setLevel(Deflater.BEST_SPEED);
			for (BundleFile file : this.files.values()) {
				ZipArchiveEntry entry = new ZipArchiveEntry(this.name + "/" + file.path());
				entry.setTimeLocal(TIME);
				entry.setUnixMode(REGULAR_FILE | file.mode());
				entry.setSize(file.bytes().length);
				zip.putArchiveEntry(entry);
				zip.write(file.bytes());
				zip.closeArchiveEntry();
			}
			zip.finish();
			return Arrays.copyOf(bytes.array(), Math.toIntExact(bytes.position()));
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Writing to memory failed", ex);
		}
	}

}
