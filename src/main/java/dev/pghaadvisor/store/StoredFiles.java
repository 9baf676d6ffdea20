package dev.pghaadvisor.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * The files stored with a report, in a zip with one top-level folder.
 *
 * @param zip the exact bytes that were stored, or empty if there are no files
 */
public record StoredFiles(byte[] zip) {

	static final StoredFiles NONE = new StoredFiles(new byte[0]);

	static StoredFiles of(String folder, Map<String, String> texts) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
			for (Map.Entry<String, String> text : texts.entrySet()) {
				zip.putNextEntry(new ZipEntry(folder + "/" + text.getKey()));
				zip.write(text.getValue().getBytes(StandardCharsets.UTF_8));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return new StoredFiles(bytes.toByteArray());
	}

	public boolean isEmpty() {
		return this.zip.length == 0;
	}

	/** The files, keyed by path within the zip's folder. */
	public SortedMap<String, byte[]> byPath() {
		SortedMap<String, byte[]> files = new TreeMap<>();
		try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(this.zip))) {
			for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
				files.put(entry.getName().substring(entry.getName().indexOf('/') + 1), in.readAllBytes());
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("A stored zip can't be read", ex);
		}
		return files;
	}

	/** One text file, without unpacking the others. */
	public Optional<String> text(String path) {
		if (isEmpty()) {
			return Optional.empty();
		}
		try (ZipFile files = ZipFile.builder().setByteArray(this.zip).get()) {
			ZipArchiveEntry entry = files.getEntry(folder() + "/" + path);
			return (entry != null)
					? Optional.of(new String(files.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8))
					: Optional.empty();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("A stored zip can't be read", ex);
		}
	}

	/** Name of the download, or empty if there is none. */
	public String fileName() {
		return isEmpty() ? "" : folder() + ".zip";
	}

	private String folder() {
		try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(this.zip))) {
			ZipEntry entry = in.getNextEntry();
			if (entry == null) {
				throw new IllegalArgumentException("A stored zip is empty");
			}
			return entry.getName().substring(0, entry.getName().indexOf('/'));
		}
		catch (IOException ex) {
			throw new UncheckedIOException("A stored zip can't be read", ex);
		}
	}

}
