package dev.pghaadvisor.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

import org.h2.store.fs.FilePathWrapper;
import org.h2.store.fs.FileUtils;
import org.slf4j.LoggerFactory;

/**
 * H2's files, readable only by their owner. H2 has no setting for that, and it creates a
 * new file whenever it compacts the store.
 */
public final class OwnerOnlyFiles extends FilePathWrapper {

	/** The store's URL in application.yaml has this before its path. */
	@Override
	public String getScheme() {
		return "private";
	}

	@Override
	public FileChannel open(String mode) throws IOException {
		FileChannel channel = super.open(mode);
		if (!mode.equals("r")) {
			restrict(Path.of(FileUtils.unwrap(this.name)));
		}
		return channel;
	}

	/** A store on Windows, or one that belongs to another user, must still open. */
	private static void restrict(Path file) {
		try {
			Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
		}
		catch (IOException | UnsupportedOperationException ex) {
			LoggerFactory.getLogger(OwnerOnlyFiles.class)
				.warn("Couldn't restrict {} to its owner. Check who can read it.", file);
		}
	}

}
