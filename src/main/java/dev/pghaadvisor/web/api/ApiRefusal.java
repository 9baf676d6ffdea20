package dev.pghaadvisor.web.api;

import java.util.List;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.questionnaire.InputError;

import org.springframework.http.HttpStatus;

/** Refuses a request, and lists the fields to correct. */
final class ApiRefusal extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final HttpStatus status;

	private final transient List<InputError> errors;

	private ApiRefusal(HttpStatus status, String message, List<InputError> errors) {
		super(message);
		this.status = status;
		this.errors = List.copyOf(errors);
	}

	/** The request doesn't match the documented format. */
	static ApiRefusal badRequest(String message, List<InputError> errors) {
		return new ApiRefusal(HttpStatus.BAD_REQUEST, message, errors);
	}

	static ApiRefusal tooLarge(int limit) {
		return new ApiRefusal(HttpStatus.CONTENT_TOO_LARGE, "The body is longer than " + limit + " bytes.", List.of());
	}

	/** A bundle is requested, but no design suits the answers. */
	static ApiRefusal noBundle(Recommendation recommendation) {
		List<InputError> errors = recommendation.unblocking()
			.entrySet()
			.stream()
			.map((change) -> new InputError("answers." + change.getKey(), "The smallest change that gets a design",
					List.of(change.getValue())))
			.toList();
		return new ApiRefusal(HttpStatus.UNPROCESSABLE_CONTENT,
				"No design fits these answers. " + recommendation.blockedBecause(), errors);
	}

	HttpStatus status() {
		return this.status;
	}

	List<InputError> errors() {
		return this.errors;
	}

}
