package dev.pghaadvisor.web.wizard;

import java.util.Optional;

import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.web.input.GivenAnswers;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;

/**
 * Handles the headers of htmx fragment requests. The browser's current URL contains the
 * previous answers, so no session is needed.
 */
final class LiveRequest {

	/** The header that marks htmx requests. */
	static final String HEADER = "HX-Request";

	/**
	 * The header that htmx sends when it restores a whole page after Back or Forward.
	 */
	static final String HISTORY_HEADER = "HX-History-Restore-Request";

	/** The header that contains the browser's current URL. */
	static final String SHOWN_HEADER = "HX-Current-URL";

	private static final String NEW_ADDRESS = "HX-Push-Url";

	private LiveRequest() {
	}

	/** Sets Vary, because the same URL returns either a page or a fragment. */
	static void vary(HttpServletResponse response) {
		response.addHeader(HttpHeaders.VARY, HEADER + ", " + HISTORY_HEADER);
	}

	/** The answers from the previous page, if any. */
	static Optional<GivenAnswers> before(Questionnaire questionnaire, String shown) {
		return shown.isEmpty() ? Optional.empty() : Optional.of(GivenAnswers.ofAddress(questionnaire, shown));
	}

	/** Updates the address bar. An unchanged URL adds no history entry. */
	static void address(HttpServletResponse response, String shown, String link) {
		response.setHeader(NEW_ADDRESS, shown.endsWith(link) ? "false" : link);
	}

}
