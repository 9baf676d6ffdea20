package dev.pghaadvisor.web.reports;

import java.util.ArrayList;
import java.util.List;

/** A stored HTML document, opened up so that today's bar can stand above its content. */
public record StoredPage(String html) {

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
		List<String> styles = new ArrayList<>();
		for (int tag = this.html.indexOf("<style"); tag >= 0; tag = this.html.indexOf("<style", tag + 1)) {
			styles.add(this.html.substring(this.html.indexOf('>', tag) + 1, this.html.indexOf("</style>", tag)));
		}
		return styles;
	}

	/** Typed text can't contain a tag, because it was escaped. */
	private String between(String start, String end) {
		int from = this.html.indexOf(start) + start.length();
		return this.html.substring(from, this.html.indexOf(end, from));
	}

}
