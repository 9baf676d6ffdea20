package dev.pghaadvisor.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs programs as an ordinary user, because PostgreSQL refuses to run as root. */
final class OrdinaryUser {

	private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

	private OrdinaryUser() {
	}

	/** Command prefix, which is empty unless the tests run as root. */
	static List<String> words() {
		return ROOT ? List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups") : List.of();
	}

	/** Lets the ordinary user write to a folder. */
	static void own(Path folder) throws IOException {
		if (ROOT) {
			Files.setOwner(folder,
					folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
		}
	}

}
