package dev.pghaadvisor.bundle;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterInputStream;

import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.io.output.UnsynchronizedByteArrayOutputStream;

/** One cluster's files, sorted by path and available as a reproducible zip archive. */
public final class Bundle {

	/** The earliest timestamp that the zip format supports, without a time zone. */
	private static final LocalDateTime TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

	private static final int REGULAR_FILE = 0100000;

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
		Map<byte[], byte[]> compressed = compressedContents();
		UnsynchronizedByteArrayOutputStream bytes = UnsynchronizedByteArrayOutputStream.builder().get();
		try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(bytes)) {
			for (BundleFile file : this.files.values()) {
				byte[] deflated = Objects.requireNonNull(compressed.get(file.bytes()));
				CRC32 crc = new CRC32();
				crc.update(file.bytes());
				ZipArchiveEntry entry = new ZipArchiveEntry(this.name + "/" + file.path());
				entry.setTimeLocal(TIME);
				entry.setUnixMode(REGULAR_FILE | file.mode());
				entry.setSize(file.bytes().length);
				entry.setMethod(ZipArchiveEntry.DEFLATED);
				entry.setCompressedSize(deflated.length);
				entry.setCrc(crc.getValue());
				zip.addRawArchiveEntry(entry, new ByteArrayInputStream(deflated));
			}
			zip.finish();
			return bytes.toByteArray();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Writing to memory failed", ex);
		}
	}

	/** Hosts and sites share most of their files, so each content is compressed once. */
	private Map<byte[], byte[]> compressedContents() {
		Set<byte[]> contents = new TreeSet<>(Arrays::compare);
		this.files.values().forEach((file) -> contents.add(file.bytes()));
		return List.copyOf(contents)
			.parallelStream()
			.collect(Collectors.toMap(Function.identity(), Bundle::deflate, (one, _) -> one,
					() -> new TreeMap<>(Arrays::compare)));
	}

	private static byte[] deflate(byte[] content) {
		try (Deflater deflater = new Deflater(Deflater.BEST_SPEED, true)) {
			InputStream stream = new DeflaterInputStream(new ByteArrayInputStream(content), deflater,
					content.length + 1);
			return Uncheck.get(stream::readAllBytes, () -> "Reading from memory failed");
		}
	}

}
