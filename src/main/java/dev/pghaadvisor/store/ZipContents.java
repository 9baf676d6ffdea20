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

/** Packs and reads the stored zips, each of which has one top-level folder. */
final class ZipContents {

	private ZipContents() {
	}

	static byte[] pack(String folder, Map<String, String> texts) {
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
		return bytes.toByteArray();
	}

	static Optional<String> text(byte[] zip, String path) {
		try (ZipFile files = ZipFile.builder().setByteArray(zip).get()) {
			ZipArchiveEntry entry = files.getEntry(folder(zip) + "/" + path);
			return (entry != null)
					? Optional.of(new String(files.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8))
					: Optional.empty();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("A stored zip can't be read", ex);
		}
	}

	/** The files, keyed by path within the zip's folder. */
	static SortedMap<String, byte[]> files(byte[] zip) {
		SortedMap<String, byte[]> files = new TreeMap<>();
		try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
			for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
				files.put(entry.getName().substring(entry.getName().indexOf('/') + 1), in.readAllBytes());
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("A stored zip can't be read", ex);
		}
		return files;
	}

	/** Name of the zip's top-level folder. */
	static String folder(byte[] zip) {
		try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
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
