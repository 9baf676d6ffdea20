package dev.pghaadvisor.store;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The files stored with a report.
 *
 * @param zip the exact bytes that were stored, or empty if there are no files
 */
public record StoredFiles(byte[] zip) {

	static final StoredFiles NONE = new StoredFiles(new byte[0]);

	public boolean isEmpty() {
		return this.zip.length == 0;
	}

	/** The files, keyed by path within the zip's folder. */
	public SortedMap<String, byte[]> byPath() {
		return isEmpty() ? Collections.emptySortedMap() : ZipContents.files(this.zip);
	}

	/** One text file, without unpacking the others. */
	public Optional<String> text(String path) {
		return isEmpty() ? Optional.empty() : ZipContents.text(this.zip, path);
	}

	/** Name of the download, or empty if there is none. */
	public String fileName() {
		return isEmpty() ? "" : ZipContents.folder(this.zip) + ".zip";
	}

}
