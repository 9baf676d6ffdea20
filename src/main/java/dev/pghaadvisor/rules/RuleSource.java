package dev.pghaadvisor.rules;

import java.util.regex.Pattern;

import dev.pghaadvisor.text.Message;

/** A document that a rule cites. */
public record RuleSource(String id, String title, String url) {

	private static final Pattern URL = Pattern.compile("(https://|docs/)[A-Za-z0-9./_#?=&%-]{1,300}");

	public RuleSource {
		if (!URL.matcher(url).matches()) {
			throw new IllegalArgumentException("Expected https://... or a path under docs/");
		}
	}

	/** The manual's pages have a title in each language, and other sites keep theirs. */
	public Message heading() {
		return Message.written(this.url.startsWith("docs/") ? "source." + this.id + ".title" : "", this.title);
	}

}
