package dev.pghaadvisor.store;

import java.sql.SQLException;

import com.zaxxer.hikari.SQLExceptionOverride;

/**
 * Removes a connection from the pool once H2 has closed its store, as it does on a full
 * disk. The pool only tests connections that were idle for 500 ms, so a busy advisor
 * would never reopen the store (HikariCP, HikariPool, aliveBypassWindowMs).
 */
public final class ClosedStore implements SQLExceptionOverride {

	/** H2's error code (org.h2.api.ErrorCode). */
	private static final int DATABASE_IS_CLOSED = 90098;

	@java.lang.Override
	public Override adjudicate(SQLException ex) {
		return (ex.getErrorCode() == DATABASE_IS_CLOSED) ? Override.MUST_EVICT : Override.CONTINUE_EVICT;
	}

}
