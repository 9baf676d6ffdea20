package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.text.Message;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.webmvc.autoconfigure.error.AbstractErrorController;
import org.springframework.boot.webmvc.autoconfigure.error.ErrorViewResolver;
import org.springframework.boot.webmvc.error.ErrorAttributes;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Renders unhandled errors as a page, or as problem details (RFC 9457) for API clients.
 */
@Controller
@RequestMapping("/error")
public class ErrorPages extends AbstractErrorController {

	private static final String ERRORS = ErrorPages.class.getName() + ".errors";

	private static final String DETAIL = ErrorPages.class.getName() + ".detail";

	ErrorPages(ErrorAttributes attributes, List<ErrorViewResolver> views) {
		super(attributes, views);
	}

	/**
	 * Responds with a client error.
	 * @param errors the errors, by parameter
	 */
	public static void send(List<InputError> errors, HttpServletRequest request, HttpServletResponse response)
			throws IOException {
		request.setAttribute(ERRORS, errors);
		response.sendError(HttpStatus.BAD_REQUEST.value());
	}

	/** Replaces the generic message in the problem details for this request. */
	public static void explain(String detail, HttpServletRequest request) {
		request.setAttribute(DETAIL, detail);
	}

	private static List<?> errors(HttpServletRequest request) {
		return (request.getAttribute(ERRORS) instanceof List<?> errors) ? errors : List.of();
	}

	/** What the request sent, which decides its limit. */
	private static String sent(HttpServletRequest request) {
		Object route = request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI);
		if ("/review".equals(route)) {
			return "review";
		}
		return ("/change".equals(route)
				|| String.valueOf(request.getContentType()).startsWith(MediaType.MULTIPART_FORM_DATA_VALUE)) ? "answers"
						: "form";
	}

	@RequestMapping(produces = MediaType.TEXT_HTML_VALUE)
	ModelAndView page(HttpServletRequest request, HttpServletResponse response) {
		HttpStatus status = statusOf(request);
		response.setStatus(status.value());
		// The failed page's model must not break the error page.
		request.removeAttribute("view");
		Map<String, Object> model = Map.of("status", status.value(), "title", title(status), "requestId",
				RequestId.current(), "errors", errors(request), "sent", sent(request));
		ModelAndView page = resolveErrorView(request, response, status, model);
		return (page != null) ? page : new ModelAndView("error", model);
	}

	private static Message title(HttpStatus status) {
		return switch (status.value()) {
			case 400 -> Message.of("http.400");
			case 403 -> Message.of("http.403");
			case 404 -> Message.of("http.404");
			case 405 -> Message.of("http.405");
			case 406 -> Message.of("http.406");
			case 410 -> Message.of("http.410");
			case 413 -> Message.of("http.413");
			case 415 -> Message.of("http.415");
			case 429 -> Message.of("http.429");
			case 500 -> Message.of("http.500");
			case 503 -> Message.of("http.503");
			default -> Message.plain(status.value() + " " + status.getReasonPhrase());
		};
	}

	@RequestMapping
	ResponseEntity<ProblemDetail> problem(HttpServletRequest request) {
		HttpStatus status = statusOf(request);
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(status,
				(request.getAttribute(DETAIL) instanceof String detail) ? detail : StatusMessages.of(status));
		if (request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI) instanceof String path) {
			problem.setInstance(UriComponentsBuilder.fromPath(path).build(true).toUri());
		}
		return response(problem, errors(request));
	}

	/** Completes a problem with its invalid fields and the request's id. */
	public static ResponseEntity<ProblemDetail> response(ProblemDetail problem, List<?> errors) {
		problem.setProperty("errors", errors);
		problem.setProperty("requestId", RequestId.current());
		return ResponseEntity.status(problem.getStatus()).contentType(MediaType.APPLICATION_PROBLEM_JSON).body(problem);
	}

	/** Returns 404 for a direct request, since there is no error to show. */
	private HttpStatus statusOf(HttpServletRequest request) {
		return (request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE) != null) ? getStatus(request)
				: HttpStatus.NOT_FOUND;
	}

}
