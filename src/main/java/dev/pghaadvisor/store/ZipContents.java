package dev.pghaadvisor.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Reads a stored zip so that a preview shows the exact bytes of the download. */
final class ZipContents {

	private ZipContents() {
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
