package dev.pghaadvisor.store;

/** Result of looking up a token. */
public sealed interface Lookup {

	record Found(StoredReport report) implements Lookup {

	}

	/** Deleted by its owner, or expired. */
	record Deleted() implements Lookup {

	}

	/** Never stored. */
	record Unknown() implements Lookup {

	}

}
