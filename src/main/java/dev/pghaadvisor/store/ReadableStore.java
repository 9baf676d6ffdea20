package dev.pghaadvisor.store;

import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * Tries an H2 store read-only before it is opened, because H2 compacts a file that it has
 * failed to open.
 */
final class ReadableStore {

	private ReadableStore() {
	}

	/** Fails for unreadable data, and leaves other errors to the real connection. */
	static void require(String store) {
		try {
			DriverManager.getConnection("jdbc:h2:file:" + store + ";IFEXISTS=TRUE;ACCESS_MODE_DATA=r", "sa", "")
				.close();
		}
		catch (SQLException ex) {
			if (ex.getErrorCode() == StoreFailure.CORRUPT
					|| String.valueOf(ex.getMessage()).contains("Unable to read the page")) {
				throw new IllegalStateException("The store can't be read", ex);
			}
		}
	}

}
