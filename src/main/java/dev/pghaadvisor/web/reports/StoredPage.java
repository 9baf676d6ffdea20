package dev.pghaadvisor.web.reports;

import java.util.List;
import java.util.regex.Pattern;

/** A stored HTML document, opened up so that today's bar can stand above its content. */
public record StoredPage(String html) {

	private static final Pattern STYLE = Pattern.compile("<style[^>]*>(.*?)</style>", Pattern.DOTALL);

	public String language() {
		return between(" lang=\"", "\"");
	}

	public String head() {
		return between("<head>", "</head>");
	}

	public String body() {
		return between("<body>", "</body>");
	}

	/**
	 * The page's own styles, which a content security policy can allow by their hashes.
	 */
	List<String> styles() {
		return STYLE.matcher(this.html).results().map((style) -> style.group(1)).toList();
	}

	/** Typed text can't contain a tag, because it was escaped. */
	private String between(String start, String end) {
		int from = this.html.indexOf(start) + start.length();
		return this.html.substring(from, this.html.indexOf(end, from));
	}

}
