package dev.pghaadvisor.store;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import org.flywaydb.core.Flyway;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies every report from an embedded store into PostgreSQL before the first request.
 * Existing reports stay unchanged, so the copy can be interrupted and repeated. A report
 * deleted in either store ends up deleted in PostgreSQL.
 */
final class H2ToPostgresMigration {

	private static final Logger LOG = LoggerFactory.getLogger(H2ToPostgresMigration.class);

	/** Number of reports per transaction. */
	private static final int AT_ONCE = 100;

	private static final String COLUMNS = "token, deletion_sha256, created, deleted, rules_version, generator_version, "
			+ "answers, inventory, snapshot, artifact_sha256, configs_sha256, small_zip, entered, pages";

	private static final String READ = "select " + COLUMNS
			+ ", whole.bytes as artifact_bytes, small.bytes as configs_bytes from report "
			+ "left join artifact whole on whole.sha256 = report.artifact_sha256 "
			+ "left join artifact small on small.sha256 = report.configs_sha256";

	/** Copies a zip only if a report needs it. */
	private static final String INSERT_ZIP = "insert into artifact (sha256, bytes) select ?, ? "
			+ "where not exists (select 1 from report where token = ?) on conflict do nothing";

	private static final String INSERT_REPORT = "insert into report (" + COLUMNS
			+ ") values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) on conflict do nothing";

	private final DataSource goal;

	private final Reports reports;

	H2ToPostgresMigration(DataSource goal, Reports reports) {
		this.goal = goal;
		this.reports = reports;
	}

	/**
	 * Copies the reports.
	 * @param store path of the embedded store, without the file extension. The store must
	 * not be open in another process
	 * @return the number of newly copied reports
	 * @throws SQLException if one of the stores cannot be read or written. Reports copied
	 * so far stay in PostgreSQL
	 */
	int from(String store) throws SQLException {
		ReadableStore.require(store);
		String url = "jdbc:h2:file:" + store + ";IFEXISTS=TRUE;LAZY_QUERY_EXECUTION=TRUE";
		// The store might have an older schema.
		Flyway.configure().dataSource(url, "sa", "").load().migrate();
		List<String> deleted = new ArrayList<>();
		int found = 0;
		int taken = 0;
		try (Connection from = DriverManager.getConnection(url, "sa", "");
				Connection to = this.goal.getConnection();
				PreparedStatement zip = to.prepareStatement(INSERT_ZIP);
				PreparedStatement report = to.prepareStatement(INSERT_REPORT);
				ResultSet rows = from.createStatement().executeQuery(READ)) {
			if (!to.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
				throw new IllegalStateException("advisor.reports.move-from requires the postgres profile");
			}
			to.setAutoCommit(false);
			while (rows.next()) {
				found++;
				int added = take(rows, zip, report);
				taken += added;
				if (added == 0 && rows.getBoolean("deleted")) {
					deleted.add(rows.getString("token"));
				}
				if (found % AT_ONCE == 0) {
					to.commit();
				}
				if (found % 10_000 == 0) {
					LOG.info("Checked {} reports from {} and moved {}", found, store, taken);
				}
			}
			to.commit();
			to.setAutoCommit(true);
		}
		deleted.forEach(this.reports::forget);
		LOG.info("All {} reports from {} are now in this database ({} migrated in this run)", found, store, taken);
		return taken;
	}

	private static int take(ResultSet row, PreparedStatement zip, PreparedStatement report) throws SQLException {
		for (String kind : List.of("artifact", "configs")) {
			byte[] bytes = row.getBytes(kind + "_bytes");
			if (bytes != null) {
				zip.setString(1, row.getString(kind + "_sha256"));
				zip.setBytes(2, bytes);
				zip.setString(3, row.getString("token"));
				zip.executeUpdate();
			}
		}
		for (int column = 1; column <= 14; column++) {
			report.setObject(column, row.getObject(column));
		}
		return report.executeUpdate();
	}

}
