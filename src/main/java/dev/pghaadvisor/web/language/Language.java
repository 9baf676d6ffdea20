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

/** A language of the pages. */
enum Language {

	ENGLISH("en", "English"), GERMAN("de", "Deutsch");

	/** Cookie with the chosen language; a form has a field of the same name. */
	static final String COOKIE = "language";

	/** Longer than what any browser sends. */
	private static final int LONGEST_HEADER = 500;

	private final String id;

	private final String title;

	Language(String id, String title) {
		this.id = id;
		this.title = title;
	}

	/** Its code in ISO 639-1. */
	String id() {
		return this.id;
	}

	/** Name in the language itself. */
	String title() {
		return this.title;
	}

	static Optional<Language> of(@Nullable String id) {
		return Arrays.stream(values()).filter((language) -> language.id.equals(id)).findFirst();
	}

	/** The language that a posted form selects; empty for any other request. */
	static Optional<Language> chosenNow(HttpServletRequest request) {
		return request.getMethod().equals("POST") ? of(request.getParameter(COOKIE)) : Optional.empty();
	}

	/** Takes the reader's choice, else the browser's preference, else English. */
	static Language of(HttpServletRequest request) {
		Cookie chosen = WebUtils.getCookie(request, COOKIE);
		return chosenNow(request).or(() -> of((chosen != null) ? chosen.getValue() : null))
			.orElseGet(() -> preferred(request.getHeader(HttpHeaders.ACCEPT_LANGUAGE)));
	}

	private static Language preferred(@Nullable String header) {
		if (header == null || header.isBlank() || header.length() > LONGEST_HEADER) {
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
