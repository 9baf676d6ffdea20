package dev.pghaadvisor.web.api;

import java.util.List;

/** Thrown when a bundle is requested but no design suits the answers. */
final class NoBundleException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	NoBundleException(List<String> reasons) {
		super(String.join(" ", reasons));
	}

}
