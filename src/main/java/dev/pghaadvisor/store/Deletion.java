package dev.pghaadvisor.store;

/** Result of an attempt to delete a report. */
public enum Deletion {

	/** The report has now been deleted. */
	DONE,

	/** The deletion token doesn't belong to this report. */
	REFUSED,

	/** The report was already deleted. */
	GONE,

	/** There is no such report. */
	UNKNOWN

}
