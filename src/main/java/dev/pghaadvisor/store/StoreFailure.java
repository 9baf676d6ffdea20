package dev.pghaadvisor.store;

import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Explains why the store can't be opened. The numbers are H2's error codes
 * (org.h2.api.ErrorCode). PostgreSQL has only SQLSTATEs (see appendix A of its manual).
 */
class StoreFailure extends AbstractFailureAnalyzer<SQLException> {

	/**
	 * H2 opens a read-only store successfully and reports this error only on the first
	 * write.
	 */
	static final int READ_ONLY = 90097;

	static final int CORRUPT = 90030;

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, SQLException cause) {
		return switch (cause.getErrorCode()) {
			case 90020 ->
				analysis("The report store is in use by another process, probably a second instance of the advisor.",
						"Stop the other process, or use a different folder: --advisor.data=FOLDER/NAME", cause);
			case 90011, 90138 -> analysis("advisor.data isn't a valid store name.",
					"Set it to a folder and a name without a file extension: --advisor.data=./data/advisor", cause);
			case 90028, 90031, 90062, READ_ONLY ->
				analysis("The store's file or folder isn't writable, or the file isn't a store.",
						"Grant write access to the user that runs the advisor, or free up disk space.", cause);
			case CORRUPT, 50000 -> analysis("The store's file can't be read.",
					"Restore the file from a backup, or move it aside to start with an empty store.", cause);
			case 90146 -> analysis("The source store for the migration doesn't exist.",
					"Set advisor.reports.move-from to the store's path without the .mv.db extension.", cause);
			default -> analyzeState(cause);
		};
	}

	private static @Nullable FailureAnalysis analyzeState(SQLException cause) {
		return switch (String.valueOf(cause.getSQLState())) {
			case "08001", "08004", "08006" -> analysis("The database isn't responding.",
					"Check that spring.datasource.url is correct and points to a reachable server that accepts writes.",
					cause);
			case "28000", "28P01" -> analysis("The database rejected the login.",
					"Check spring.datasource.username, spring.datasource.password and the server's pg_hba.conf.",
					cause);
			case "3D000" -> analysis("The database in spring.datasource.url doesn't exist.",
					"Create an empty database with that name.", cause);
			default -> null;
		};
	}

	private static FailureAnalysis analysis(String description, String action, SQLException cause) {
		return new FailureAnalysis(description + "\n\n" + cause.getMessage(), action, cause);
	}

}
