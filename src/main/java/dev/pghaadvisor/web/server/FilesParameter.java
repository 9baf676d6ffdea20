package dev.pghaadvisor.web.server;

import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Named;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** The query parameter that chooses between the downloads. */
public final class FilesParameter {

	public static final String NAME = "files";

	public static final InputError INVALID = new InputError(NAME, "Set files to full, configs or demo.",
			List.of(BundleKind.FULL.id(), BundleKind.CONFIGS.id(), BundleKind.DEMO.id()));

	private FilesParameter() {
	}

	/** Returns empty if the value is unknown. */
	public static Optional<BundleKind> find(HttpServletRequest request) {
		String files = request.getParameter(NAME);
		return (files != null) ? Named.find(BundleKind.class, files) : Optional.of(BundleKind.FULL);
	}

	/**
	 * Reads the parameter for a page's route.
	 * @throws ResponseStatusException 400 if the value is unknown
	 */
	public static BundleKind of(HttpServletRequest request) {
		return find(request).orElseThrow(() -> {
			ErrorPages.explain(INVALID.message(), request);
			return new ResponseStatusException(HttpStatus.BAD_REQUEST);
		});
	}

}
