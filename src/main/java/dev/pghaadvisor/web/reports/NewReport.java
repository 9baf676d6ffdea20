package dev.pghaadvisor.web.reports;

import java.time.Duration;

import dev.pghaadvisor.store.Created;
import dev.pghaadvisor.web.server.WebProperties;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseCookie;

/**
 * Sends a browser to the report that it has just created, and lets it delete that report
 * later.
 */
public final class NewReport {

	private NewReport() {
	}

	public static void redirect(Created created, WebProperties properties, HttpServletResponse response) {
		response.addHeader(HttpHeaders.SET_COOKIE,
				ResponseCookie.from(ReportFormController.DELETION_COOKIE, created.deletionToken())
					.path("/r/" + created.token())
					.httpOnly(true)
					// SameSite=Lax lets the owner delete the report after following the
					// shared link. Forms on other sites still can't delete it.
					.sameSite("Lax")
					.secure(properties.secure())
					.maxAge(Duration.ofDays(365))
					.build()
					.toString());
		response.setStatus(HttpStatus.SEE_OTHER.value());
		response.setHeader(HttpHeaders.LOCATION, "/r/" + created.token());
	}

}
