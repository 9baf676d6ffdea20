package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.util.regex.Pattern;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Refuses requests for other names than this machine's own. Any web page could otherwise
 * point its name at 127.0.0.1, and use the advisor through its visitor's browser.
 */
public final class LoopbackNames extends OncePerRequestFilter {

	/** The property that is true while the advisor listens on loopback by default. */
	public static final String ONLY = "advisor.loopback-names-only";

	/** Any port will do, because a tunnel has its own. */
	private static final Pattern OWN = Pattern
		.compile("(?i)(([\\w.-]+[.])?localhost[.]?|127([.]\\d{1,3}){3}|\\[::1\\])(:\\d*)?");

	LoopbackNames() {
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		// A page can't set this header, but it can set X-Forwarded-Host.
		String host = request.getHeader(HttpHeaders.HOST);
		if (host == null || OWN.matcher(host).matches()) {
			chain.doFilter(request, response);
			return;
		}
		response.setStatus(HttpServletResponse.SC_FORBIDDEN);
		response.setContentType("text/plain;charset=UTF-8");
		response.getWriter()
			.println("This advisor only answers to localhost and 127.0.0.1. To use another name, "
					+ "start it with --advisor.public-url=URL or --server.address=ADDRESS.");
	}

}
