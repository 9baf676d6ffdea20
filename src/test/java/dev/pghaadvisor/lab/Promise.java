package dev.pghaadvisor.lab;

/** A condition that must hold throughout a drill. */
enum Promise {

	/**
	 * Synchronous mode loses no committed transaction. Otherwise the loss stays within
	 * the report's limit.
	 */
	NO_LOSS,

	/** Writes through the entry point never alternate between two servers. */
	ONE_WRITABLE,

	/**
	 * In the simple design, the VIP leaves a former leader as soon as the checks notice.
	 */
	ADDRESS_ON_LEADER,

	/** The leader stays the leader, and its PostgreSQL is not restarted. */
	SAME_LEADER,

	/** No write reaches a read-only server. */
	NO_READ_ONLY_ERRORS

}
