package dev.pghaadvisor.web.server;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

import dev.pghaadvisor.bundle.Sha256;

/** Forbids external and inline content, so that user input can never run as code. */
public final class ContentPolicy {

	public static final String HEADER = "Content-Security-Policy";

	static final String USUAL = allowing(List.of());

	private ContentPolicy() {
	}

	/** The policy for a page that has exactly these style elements. */
	public static String allowing(List<String> styles) {
		return "default-src 'none'; script-src 'self'; style-src 'self'"
				+ styles.stream().map(ContentPolicy::hash).collect(Collectors.joining())
				+ "; img-src 'self' data:; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";
	}

	private static String hash(String style) {
		byte[] digest = HexFormat.of().parseHex(Sha256.hex(style.getBytes(StandardCharsets.UTF_8)));
		return " 'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
	}

}
