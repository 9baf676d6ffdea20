package dev.pghaadvisor.web.server;

import java.io.IOException;

import dev.pghaadvisor.store.StoreDisk;
import dev.pghaadvisor.text.Message;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpHeaders;
import org.springframework.transaction.TransactionException;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;

/** Reports that the store is temporarily unavailable. */
@ControllerAdvice
public class StoreErrors {

	/** Value of Retry-After. Most failovers finish by the fourth retry. */
	private static final String SECONDS = "5";

	private final StoreDisk disk;

	StoreErrors(StoreDisk disk) {
		this.disk = disk;
	}

	@ExceptionHandler({ DataAccessException.class, TransactionException.class })
	void unavailable(RuntimeException ex, HttpServletRequest request, HttpServletResponse response) throws IOException {
		tell(ex, response);
		if (this.disk.isFull()) {
			ErrorPages.explain(Message.of("error.disk-full").english(), request);
		}
		response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
	}

	/**
	 * Logs the error and tells the client when to retry. The caller renders the page.
	 */
	public static void tell(RuntimeException ex, HttpServletResponse response) {
		Logger log = LoggerFactory.getLogger(StoreErrors.class);
		// Log one line only, because every request fails while the database is down.
		log.error("The store is not responding: {}", NestedExceptionUtils.getMostSpecificCause(ex).toString());
		log.debug("Stack trace of the store failure", ex);
		response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
		response.setHeader(HttpHeaders.RETRY_AFTER, SECONDS);
	}

}
