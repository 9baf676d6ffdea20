package dev.pghaadvisor.rules;

import java.util.regex.Pattern;

/** A document that a rule cites. */
public record RuleSource(String id, String title, String url) {

	private static final Pattern URL = Pattern.compile("(https://|docs/)[A-Za-z0-9./_#?=&%-]{1,300}");

	public RuleSource {
		if (!URL.matcher(url).matches()) {
			throw new IllegalArgumentException("Expected https://... or a path under docs/");
		}
	}

}
