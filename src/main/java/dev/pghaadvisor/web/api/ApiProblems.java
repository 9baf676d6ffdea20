package dev.pghaadvisor.web.api;

import java.net.URI;
import java.util.List;

import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.plan.inventory.InvalidInventoryException;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.InvalidAnswersException;
import dev.pghaadvisor.request.Printable;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.store.StoreFullException;
import dev.pghaadvisor.web.server.ErrorPages;
import dev.pghaadvisor.web.server.StatusMessages;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.server.ResponseStatusException;

/**
 * Builds RFC 9457 error responses that list a request's invalid fields and their valid
 * values.
 */
@RestControllerAdvice(assignableTypes = { ApiController.class, ReviewApiController.class })
class ApiProblems {

	@ExceptionHandler
	ResponseEntity<ProblemDetail> answers(InvalidAnswersException ex) {
		return problem(HttpStatus.BAD_REQUEST, "Some answers aren't valid options.", within("answers.", ex.errors()));
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> inventory(InvalidInventoryException ex) {
		return problem(HttpStatus.BAD_REQUEST, "The inventory has errors.", within("inventory.", ex.errors()));
	}

	private static List<InputError> within(String part, List<InputError> errors) {
		return errors.stream().map((error) -> error.at(part + Printable.of(error.field()))).toList();
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> refused(ApiRefusal ex) {
		return problem(ex.status(), String.valueOf(ex.getMessage()), ex.errors());
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> unreadable(UnreadableInputException ex) {
		return problem(ex.overLimit() ? HttpStatus.CONTENT_TOO_LARGE : HttpStatus.BAD_REQUEST,
				String.valueOf(ex.getMessage()), List.of());
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> noSmallZip(ScriptZip.RefusedException ex) {
		return problem(HttpStatus.UNPROCESSABLE_CONTENT, String.valueOf(ex.getMessage()), List.of());
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> full(StoreFullException ex) {
		HttpStatus status = HttpStatus.INSUFFICIENT_STORAGE;
		return problem(status, StatusMessages.of(status), List.of());
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> status(ResponseStatusException ex, HttpServletResponse response) {
		HttpStatus status = HttpStatus.valueOf(ex.getStatusCode().value());
		if (status != HttpStatus.UNAUTHORIZED) {
			return problem(status, StatusMessages.of(status), List.of());
		}
		response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
		return problem(status, "Send the report's deletion token as a bearer token.", List.of());
	}

	private static ResponseEntity<ProblemDetail> problem(HttpStatus status, String detail, List<InputError> errors) {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(status, detail);
		if (RequestContextHolder.currentRequestAttributes() instanceof ServletRequestAttributes current) {
			problem.setInstance(URI.create(current.getRequest().getRequestURI()));
		}
		return ErrorPages.response(problem, errors);
	}

}
