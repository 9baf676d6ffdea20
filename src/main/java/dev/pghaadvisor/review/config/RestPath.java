package dev.pghaadvisor.review.config;

import java.util.regex.Pattern;

/** Who answers 200 to a request for a path of Patroni's REST API (api.py, do_GET). */
public enum RestPath {

	LEADER, REPLICA, EVERY_MEMBER, NOBODY;

	private static final Pattern LEADERS = Pattern.compile("leader|master|primary|read-write|^/?$");

	private static final Pattern REPLICAS = Pattern.compile("replica|sync|quorum");

	private static final Pattern ALL = Pattern.compile("read-only|health");

	/** Only GET has handlers for these. */
	private static final Pattern DOCUMENTS = Pattern
		.compile("/(?:patroni|cluster|config|history|metrics|liveness|readiness)/?");

	public static RestPath of(String method, String uri) {
		String path = uri.split("[?]", -1)[0];
		if (DOCUMENTS.matcher(path).matches()) {
			return method.equals("GET") ? EVERY_MEMBER : NOBODY;
		}
		if (LEADERS.matcher(path).find()) {
			return LEADER;
		}
		return ALL.matcher(path).find() ? EVERY_MEMBER : REPLICAS.matcher(path).find() ? REPLICA : NOBODY;
	}

}
