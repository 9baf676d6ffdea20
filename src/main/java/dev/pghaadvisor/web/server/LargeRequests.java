package dev.pghaadvisor.web.server;

import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Reads only two large bodies at a time. A review keeps its 2 MB in memory, so many at
 * once would fill the heap.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 3)
class LargeRequests extends OncePerRequestFilter {

	/** More than an ordinary form, even if every byte is percent-encoded. */
	private static final int LARGE = 200 * 1024;

	private static final int PATIENCE_SECONDS = 10;

	private final Semaphore turns = new Semaphore(2, true);

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		boolean review = request.getRequestURI().endsWith("/review");
		boolean form = String.valueOf(request.getContentType()).toLowerCase(Locale.ROOT).contains("form-");
		long length = request.getContentLengthLong();
		if (!request.getMethod().equals("POST") || !(review || form) || (length >= 0 && length <= LARGE)) {
			chain.doFilter(request, response);
		}
		else if (hasTurn()) {
			try {
				chain.doFilter(request, response);
			}
			finally {
				this.turns.release();
			}
		}
		else {
			response.setHeader(HttpHeaders.RETRY_AFTER, String.valueOf(PATIENCE_SECONDS));
			response.sendError(HttpStatus.TOO_MANY_REQUESTS.value());
		}
	}

	private boolean hasTurn() {
		try {
			return this.turns.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

}
