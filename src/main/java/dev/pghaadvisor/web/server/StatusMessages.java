package dev.pghaadvisor.web.server;

import java.util.Map;

import org.springframework.http.HttpStatus;

/** Explains an HTTP error status to API clients. */
public final class StatusMessages {

	private static final Map<HttpStatus, String> WORDS = Map.ofEntries(Map.entry(HttpStatus.BAD_REQUEST,
			"The request can't be read. Check for unknown questions or options, invalid percent-encoding,"
					+ " a double slash, too many parameters, query parameters in a POST, or an incomplete form."),
			Map.entry(HttpStatus.FORBIDDEN,
					"This token doesn't allow this action. To delete a report, use the deletion token you "
							+ "received when you created the report."),
			Map.entry(HttpStatus.NOT_FOUND, "Nothing exists at this URL. See /v3/api-docs for all endpoints."),
			Map.entry(HttpStatus.METHOD_NOT_ALLOWED,
					"This endpoint doesn't support this method. The Allow header lists the supported methods."),
			Map.entry(HttpStatus.NOT_ACCEPTABLE, "Responses are application/json, and bundles are application/zip."),
			Map.entry(HttpStatus.GONE, "This report was deleted."),
			Map.entry(HttpStatus.CONTENT_TOO_LARGE, "The request is larger than 64 KiB."),
			Map.entry(HttpStatus.UNSUPPORTED_MEDIA_TYPE,
					"Send application/json, or an answers.yaml as application/yaml."),
			Map.entry(HttpStatus.TOO_MANY_REQUESTS,
					"Too many requests from this address. The Retry-After header specifies when to try again."),
			Map.entry(HttpStatus.INTERNAL_SERVER_ERROR, "Something went wrong on the server. Your request is fine."),
			Map.entry(HttpStatus.SERVICE_UNAVAILABLE,
					"The database is busy or isn't responding. Stored reports aren't lost. Try again later."),
			Map.entry(HttpStatus.INSUFFICIENT_STORAGE,
					"This site has reached its report limit. You can still download bundles."));

	private StatusMessages() {
	}

	/** Returns the explanation, falling back to the standard reason phrase. */
	public static String of(HttpStatus status) {
		return WORDS.getOrDefault(status, status.getReasonPhrase() + ".");
	}

}
