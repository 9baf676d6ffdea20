package dev.pghaadvisor.bundle;

import org.apache.commons.codec.digest.DigestUtils;

/** Computes checksums in the format that {@code sha256sum} prints. */
public final class Sha256 {

	private Sha256() {
	}

	public static String hex(byte[] bytes) {
		return DigestUtils.sha256Hex(bytes);
	}

}
