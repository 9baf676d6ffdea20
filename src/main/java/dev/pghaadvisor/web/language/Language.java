package dev.pghaadvisor.web.language;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.web.util.WebUtils;

/** A language that the pages can be shown in. */
enum Language {

	ENGLISH("en", "English"), GERMAN("de", "Deutsch");

	/** Name of the cookie and form field that hold the chosen language. */
	static final String COOKIE = "language";

	/** Maximum header length, well above what browsers send. */
	private static final int MAX_HEADER_LENGTH = 500;

	private final String id;

	private final String title;

	Language(String id, String title) {
		this.id = id;
		this.title = title;
	}

	/** The language's ISO 639-1 code. */
	String id() {
		return this.id;
	}

	/** The language's native name. */
	String title() {
		return this.title;
	}

	static Optional<Language> of(@Nullable String id) {
		return Arrays.stream(values()).filter((language) -> language.id.equals(id)).findFirst();
	}

	/** The language selected in a submitted form, or empty for any other request. */
	static Optional<Language> chosenNow(HttpServletRequest request) {
		return request.getMethod().equals("POST") ? of(request.getParameter(COOKIE)) : Optional.empty();
	}

	/**
	 * Uses the user's choice, falling back to the browser's preference and then to
	 * English.
	 */
	static Language of(HttpServletRequest request) {
		Cookie chosen = WebUtils.getCookie(request, COOKIE);
		return chosenNow(request).or(() -> of((chosen != null) ? chosen.getValue() : null))
			.orElseGet(() -> preferred(request.getHeader(HttpHeaders.ACCEPT_LANGUAGE)));
	}

	private static Language preferred(@Nullable String header) {
		if (header == null || header.isBlank() || header.length() > MAX_HEADER_LENGTH) {
			return ENGLISH;
		}
		try {
			List<String> offered = Arrays.stream(values()).map(Language::id).toList();
			return of(Locale.lookupTag(Locale.LanguageRange.parse(header), offered)).orElse(ENGLISH);
		}
		catch (IllegalArgumentException ex) {
			return ENGLISH;
		}
	}

}
