package dev.pghaadvisor.web.api;

import java.util.List;

/** A bundle was requested, but no design fits the answers. */
final class NoBundleException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	NoBundleException(List<String> reasons) {
		super(String.join(" ", reasons));
	}

}
