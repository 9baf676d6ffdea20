package dev.pghaadvisor.web.api;

import java.util.List;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.questionnaire.InputError;

/** Thrown when a bundle is requested but no design suits the answers. */
final class NoBundleException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final transient List<InputError> errors;

	NoBundleException(Recommendation recommendation) {
		super("No design fits these answers. " + recommendation.blockedBecause());
		this.errors = recommendation.unblocking()
			.entrySet()
			.stream()
			.map((change) -> new InputError("answers." + change.getKey(), "The smallest change that gets a design",
					List.of(change.getValue())))
			.toList();
	}

	List<InputError> errors() {
		return this.errors;
	}

}
