package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.tomcat.util.http.InvalidParameterException;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Treats malformed or excessive parameters as client errors. Form posts are read from the
 * body only, to keep names and addresses out of links.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 4)
class ReadableParameters extends OncePerRequestFilter {

	private static final int LARGEST_FORM = 64 * 1024;

	/**
	 * On these pages, draft.js puts the answers into the address. When WebKit reloads
	 * one, it repeats the post at that address.
	 */
	private static final Set<String> DRAFT_PAGES = Set.of("/advisor", "/advice", "/advice/hosts", "/advice/details",
			"/advice/demo", "/advice/files");

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		HttpServletRequest readable = new English(request);
		try {
			if (isTooLarge(request)) {
				response.sendError(HttpServletResponse.SC_REQUEST_ENTITY_TOO_LARGE);
				return;
			}
		}
		catch (InvalidParameterException ex) {
			response.sendError(ex.getErrorCode());
			return;
		}
		catch (IllegalStateException ex) {
			response.sendError(HttpServletResponse.SC_BAD_REQUEST);
			return;
		}
		if (request.getMethod().equals("POST") && request.getQueryString() != null && !hasOnlyApiOptions(request)) {
			if (!DRAFT_PAGES.contains(request.getRequestURI())) {
				response.sendError(HttpServletResponse.SC_BAD_REQUEST);
				return;
			}
			readable = new WithoutQuery(readable);
		}
		chain.doFilter(readable, response);
	}

	/**
	 * The API's body is an answers.yaml, which needn't say its version or which zip to
	 * send.
	 */
	private static boolean hasOnlyApiOptions(HttpServletRequest request) {
		String route = request.getRequestURI();
		String option = route.equals("/api/v1/bundle.zip") ? "version=[\\w.]*|" + FilesParameter.NAME + "=\\w*"
				: "version=[\\w.]*";
		return route.startsWith("/api/v1/")
				&& Stream.of(request.getQueryString().split("&", -1)).allMatch((pair) -> pair.matches(option));
	}

	/**
	 * The container's limits are sized for a review. Files and pasted hosts have their
	 * own limits, which their fields explain.
	 */
	private static boolean isTooLarge(HttpServletRequest request) {
		long size = request.getParameterMap()
			.entrySet()
			.stream()
			.filter((field) -> !field.getKey().equals("hostList"))
			.mapToLong((field) -> Stream.of(field.getValue())
				.mapToLong((value) -> field.getKey().length() + value.length())
				.sum())
			.sum();
		return switch (request.getRequestURI()) {
			case "/review" -> false;
			// It has the running, the wanted and the edited answers.yaml, and its own
			// fields.
			case "/change" -> size > 5 * LARGEST_FORM;
			default -> size > LARGEST_FORM;
		};
	}

	/**
	 * Ignores the requested locales, because Tomcat throws an exception if there are more
	 * than ten. Pages read the header themselves.
	 */
	private static final class English extends HttpServletRequestWrapper {

		English(HttpServletRequest request) {
			super(request);
		}

		@Override
		public Locale getLocale() {
			return Locale.ENGLISH;
		}

		@Override
		public Enumeration<Locale> getLocales() {
			return Collections.enumeration(List.of(Locale.ENGLISH));
		}

	}

}
