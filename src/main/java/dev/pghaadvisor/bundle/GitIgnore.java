package dev.pghaadvisor.bundle;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Keeps secrets out of git. Users can add their own lines, so the file has no checksum.
 */
public final class GitIgnore {

	/**
	 * The same in every bundle, because an updated folder still has the secrets of former
	 * hosts and add-ons. A final star covers what an interrupted prepare.sh leaves.
	 */
	public static final List<String> PATTERNS = List.of("/secrets", "*.key", "*.pem", "/hosts/*/etc/patroni_env.conf*",
			"/hosts/*/etc/patroni/application_password*", "/hosts/*/etc/patroni/etcd/",
			"/hosts/*/etc/pg-ha/role_passwords*", "/hosts/*" + TlsFiles.FOLDER + "/",
			"/hosts/*/etc/pgbackrest/conf.d/secrets.conf*", "/hosts/*/etc/pgbackrest/trusted.crt");

	private static final String NAME = ".gitignore";

	private GitIgnore() {
	}

	public static boolean isAt(String path) {
		return ("/" + path).endsWith("/" + NAME);
	}

	/**
	 * Returns the text to append to an existing file, which is empty if no pattern is
	 * missing.
	 */
	public static String missingFrom(String text) {
		String missing = PATTERNS.stream()
			.filter((pattern) -> text.lines().noneMatch(pattern::equals))
			.map((pattern) -> pattern + "\n")
			.collect(Collectors.joining());
		return (missing.isEmpty() || text.isEmpty() || text.endsWith("\n")) ? missing : "\n" + missing;
	}

	static BundleFile file() {
		return BundleFile.plain(NAME, "# Passwords and keys. Back them up outside git. You can add your own lines.\n"
				+ missingFrom("") + "# Python compiles the output plugin.\n__pycache__/\n");
	}

}
