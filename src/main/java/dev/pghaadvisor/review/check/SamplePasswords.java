package dev.pghaadvisor.review.check;

import java.util.List;

/** Passwords from Patroni's samples and from well-known guides. */
public final class SamplePasswords {

	/** In lower case. {@code collect.sh} has the same list. */
	public static final List<String> ALL = List.of("zalando", "patroni", "rep-pass", "rewind_password", "admin",
			"admin%", "postgres", "password", "secretpassword", "qaz123", "replpasswd", "replicate", "changeme",
			"replicator", "secret", "123456", "12345678", "postgres123", "password123", "admin123",
			"postgres_password");

	/**
	 * The start of what the browser and {@code collect.sh} send in place of one of them.
	 */
	static final String MARK = "<hidden-sample";

	private SamplePasswords() {
	}

}
