package dev.pghaadvisor.store;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Pattern;

import dev.pghaadvisor.bundle.Sha256;

/**
 * Generates and compares the secrets in links. Each secret is 128 random bits, encoded as
 * 22 characters.
 */
final class Token {

	private static final int BYTES = 16;

	private static final Pattern VALID = Pattern.compile("[A-Za-z0-9_-]{22}");

	private static final SecureRandom RANDOM = new SecureRandom();

	private Token() {
	}

	static String random() {
		byte[] bytes = new byte[BYTES];
		RANDOM.nextBytes(bytes);
		return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
	}

	static boolean isValid(String token) {
		return VALID.matcher(token).matches();
	}

	/** SHA-256 in hex, for storing deletion tokens. */
	static String sha256(String token) {
		return Sha256.hex(token.getBytes(StandardCharsets.UTF_8));
	}

	/** Returns whether the token matches the hash, using a constant-time comparison. */
	static boolean matches(String token, String sha256) {
		return MessageDigest.isEqual(sha256(token).getBytes(StandardCharsets.US_ASCII),
				sha256.getBytes(StandardCharsets.US_ASCII));
	}

}
