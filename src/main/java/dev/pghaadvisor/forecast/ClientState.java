package dev.pghaadvisor.forecast;

import dev.pghaadvisor.questionnaire.Named;

/** State of a client at one moment. */
public enum ClientState implements Named {

	WORKS("works", "works"),

	/** No response for half a second or longer. */
	HANGS("hangs", "hangs"),

	/** Fails at once. */
	FAILS("fails", "fails at once"),

	/** The server is read-only: SQLSTATE 25006. */
	READ_ONLY("read-only", "read-only"),

	/** Committed, but missing afterwards. */
	LOST("lost", "committed, then lost");

	private final String id;

	private final String title;

	ClientState(String id, String title) {
		this.id = id;
		this.title = title;
	}

	@Override
	public String id() {
		return this.id;
	}

	/** Display name. */
	public String title() {
		return this.title;
	}

}
