package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Logs one line per request. Masks tokens and leaves out host names and query strings, so
 * that the log can't be used to open a report.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
class AccessLog extends OncePerRequestFilter {

	private static final Logger LOG = LoggerFactory.getLogger("access");

	/** Matches tokens, host names and anything that resembles them. */
	private static final Pattern TOKEN = Pattern
		.compile("(?<=/r/|/reports/)[^/]+|(?<=/files/|/read/|/raw/).+|[A-Za-z0-9_-]{22,}");

	private static final Pattern UNPRINTABLE = Pattern.compile("[^\\x21-\\x7e]");

	private static final int LONGEST = 200;

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		long began = System.nanoTime();
		try {
			chain.doFilter(request, response);
		}
		finally {
			if (LOG.isInfoEnabled() && !WarmUp.sent(request)) {
				log(request.getMethod(), masked(request.getRequestURI()), response.getStatus(),
						System.nanoTime() - began);
			}
		}
	}

	/** Uses Elastic Common Schema field names for structured logs. */
	private static void log(String method, String path, int status, long nanoseconds) {
		LOG.atInfo()
			.addKeyValue("http.request.method", method)
			.addKeyValue("url.path", path)
			.addKeyValue("http.response.status_code", status)
			.addKeyValue("event.duration", nanoseconds)
			.log("{} {} {} {} ms", method, path, status, nanoseconds / 1_000_000);
	}

	static String masked(String path) {
		String printable = UNPRINTABLE.matcher(decoded(path)).replaceAll("?");
		String masked = TOKEN.matcher(printable).replaceAll("***");
		return (masked.length() > LONGEST) ? masked.substring(0, LONGEST) + "..." : masked;
	}

	/** Tokens must be masked even if they are percent-encoded. */
	private static String decoded(String path) {
		try {
			return URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			return path;
		}
	}

}
