package dev.pghaadvisor.web.reports;

import dev.pghaadvisor.store.Created;
import dev.pghaadvisor.web.server.WebProperties;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/**
 * Sends a browser to the report that it has just created, and lets it delete that report
 * later.
 */
public final class NewReport {

	private NewReport() {
	}

	public static void redirect(Created created, WebProperties properties, HttpServletResponse response) {
		response.addHeader(HttpHeaders.SET_COOKIE, properties.cookie(ReportFormController.DELETION_COOKIE,
				created.deletionToken(), "/r/" + created.token()));
		response.setStatus(HttpStatus.SEE_OTHER.value());
		response.setHeader(HttpHeaders.LOCATION, "/r/" + created.token());
	}

}
