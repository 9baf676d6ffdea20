package dev.pghaadvisor.forecast;

import dev.pghaadvisor.questionnaire.Named;

/** State of a client at one moment. */
public enum ClientState implements Named {

	WORKS("works"),

	/** No response for half a second or longer. */
	HANGS("hangs"),

	/** Fails at once. */
	FAILS("fails at once"),

	/** The server is read-only: SQLSTATE 25006. */
	READ_ONLY("read-only"),

	/** Committed, but missing afterwards. */
	LOST("committed, then lost");

	private final String title;

	ClientState(String title) {
		this.title = title;
	}

	public String title() {
		return this.title;
	}

}
