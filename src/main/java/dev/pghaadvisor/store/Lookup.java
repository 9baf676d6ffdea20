package dev.pghaadvisor.store;

/** Result of looking up a token. */
public sealed interface Lookup {

	record Found(StoredReport report) implements Lookup {

	}

	/** The report has expired or was deleted by its owner. */
	record Deleted() implements Lookup {

	}

	/** No report was ever stored with this token. */
	record Unknown() implements Lookup {

	}

}
