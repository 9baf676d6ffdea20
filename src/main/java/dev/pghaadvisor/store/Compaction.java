package dev.pghaadvisor.store;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

import com.zaxxer.hikari.HikariDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.DisposableBean;

/**
 * Removes deleted reports from an H2 store's file when the advisor stops, because H2 only
 * marks their pages as free. It copies the rest into a new file and then renames that, so
 * an interruption leaves the old file whole (H2, MVStore.compact).
 */
record Compaction(HikariDataSource pool) implements DisposableBean {

	private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);

	/** Tombstones stay, so the next stop repeats a compaction that was cut short. */
	@Override
	public void destroy() {
		try (Connection connection = DriverManager.getConnection(this.pool.getJdbcUrl(), this.pool.getUsername(),
				this.pool.getPassword()); Statement sql = connection.createStatement()) {
			if (sql.executeQuery("select 1 from report where deleted = true limit 1").next()) {
				// The pool would reopen the store.
				this.pool.close();
				LOG.info("Removing deleted reports from the store's file");
				sql.execute("shutdown compact");
				LOG.info("Removed deleted reports from the store's file");
			}
		}
		catch (SQLException ex) {
			LOG.error("Deleted reports can still be in the store's file. Removing them needs as much free disk space "
					+ "as the other reports take. {}", ex.getMessage());
		}
	}

}
