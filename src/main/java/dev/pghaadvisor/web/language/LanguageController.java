package dev.pghaadvisor.web.language;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

import dev.pghaadvisor.web.server.WebProperties;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.util.UriUtils;

/** Remembers the chosen language and redirects back to the page. */
@Controller
class LanguageController {

	private static final String BACK = "back";

	/** A local path with its query: one slash, then valid URI characters (RFC 3986). */
	private static final Pattern PATH = Pattern.compile("/(?!/)[\\w.~!$&'()*+,;=:@/?%-]*");

	private final WebProperties properties;

	LanguageController(WebProperties properties) {
		this.properties = properties;
	}

	/**
	 * A link to the same page in another language.
	 *
	 * @param id the language code
	 * @param title the language's native name
	 * @param address the link's URL, or empty if the page's form must be submitted
	 * instead
	 */
	record Link(String id, String title, String address) {

	}

	/**
	 * Builds links to the current page in all other languages.
	 * @param hasForm whether the page can repeat a POST by submitting its form
	 */
	static List<Link> links(HttpServletRequest request, Language current, boolean hasForm) {
		Object failed = request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI);
		Object asked = (failed != null) ? request.getAttribute(RequestDispatcher.ERROR_METHOD) : request.getMethod();
		boolean sent = !"GET".equals(asked);
		String query = request.getQueryString();
		String here = sent ? "/"
				: ((failed != null) ? failed : request.getRequestURI()) + ((query != null) ? "?" + query : "");
		return Arrays.stream(Language.values())
			.filter((language) -> language != current)
			.map((language) -> new Link(language.id(), language.title(),
					hasForm ? ""
							: "/language/" + language.id() + "?" + BACK + "="
									+ UriUtils.encode(here, StandardCharsets.UTF_8)))
			.toList();
	}

	@GetMapping("/language/{id}")
	ResponseEntity<Void> choose(@PathVariable String id, @RequestParam(name = BACK, defaultValue = "/") String back) {
		Language language = Language.of(id).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
		return ResponseEntity.status(HttpStatus.SEE_OTHER)
			.header(HttpHeaders.LOCATION, PATH.matcher(back).matches() ? back : "/")
			.header(HttpHeaders.SET_COOKIE, this.properties.cookie(Language.COOKIE, language.id(), "/"))
			.build();
	}

}
