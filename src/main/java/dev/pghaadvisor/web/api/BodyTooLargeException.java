package dev.pghaadvisor.web.api;

/** Thrown when a request body is longer than {@link ApiRequest#MAX_BYTES}. */
final class BodyTooLargeException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	BodyTooLargeException() {
		super("The body is longer than " + ApiRequest.MAX_BYTES + " bytes.");
	}

}
