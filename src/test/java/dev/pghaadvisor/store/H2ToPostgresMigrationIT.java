package dev.pghaadvisor.store;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;

import javax.sql.DataSource;

import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.TimeLimited;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests that {@link H2ToPostgresMigration} can be rerun after an interruption. */
@OnPostgres
@Exhaustive
@TimeLimited
class H2ToPostgresMigrationIT {

	private static final int REPORTS = 250;

	private static final byte[] ZIP = "not looked into".getBytes(StandardCharsets.UTF_8);

	@Autowired
	private DataSource postgres;

	@Autowired
	private Reports reports;

	@Autowired
	private Artifacts artifacts;

	@Test
	void migratesEverythingEvenAfterAnInterruption(@TempDir Path folder) throws Exception {
		String store = folder.resolve("store").toString();
		String url = "jdbc:h2:file:" + store;
		Flyway.configure().dataSource(url, "sa", "").load().migrate();
		fill(url, "{\"headline\": \"Größe\"}");
		H2ToPostgresMigration move = new H2ToPostgresMigration(this.postgres, this.reports);
		// PostgreSQL rejects this character, so the first attempt fails here.
		change(url, "update report set inventory = char(0) where token = '" + token(REPORTS - 10) + "'");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> move.from(store));
		change(url, "update report set inventory = null");

		assertThat(move.from(store)).isPositive().isLessThan(REPORTS);
		for (int number = 0; number < REPORTS; number++) {
			assertThat(this.reports.find(token(number))).isInstanceOfSatisfying(Lookup.Found.class, (found) -> {
				assertThat(this.reports.files(found.report()).zip()).isEqualTo(ZIP);
				assertThat(found.report().snapshot().headline()).isEqualTo("Größe");
				assertThat(found.report().pages().text("de/report.html")).hasValue("Bericht");
			});
		}

		// Reports deleted from either store stay deleted.
		this.reports.forget(token(1));
		change(url, "update report set deleted = true, answers = null, snapshot = null, artifact_sha256 = null "
				+ "where token = '" + token(2) + "'");
		assertThat(move.from(store)).isZero();
		assertThat(this.reports.find(token(1))).isInstanceOf(Lookup.Deleted.class);
		assertThat(this.reports.find(token(2))).isInstanceOf(Lookup.Deleted.class);
		assertThat(this.reports.find(token(3))).isInstanceOf(Lookup.Found.class);
		for (int number = 0; number < REPORTS; number++) {
			this.reports.forget(token(number));
		}
		assertThat(this.artifacts.existsById(Sha256.hex(ZIP))).isFalse();
	}

	@Test
	void doesNotCreateAMissingStore(@TempDir Path folder) {
		H2ToPostgresMigration move = new H2ToPostgresMigration(this.postgres, this.reports);
		assertThatExceptionOfType(Exception.class).isThrownBy(() -> move.from(folder.resolve("none").toString()))
			.withStackTraceContaining("not found");
		assertThat(folder).isEmptyDirectory();
	}

	private static void fill(String url, String snapshot) throws SQLException {
		try (Connection h2 = DriverManager.getConnection(url, "sa", "");
				PreparedStatement artifact = h2.prepareStatement("insert into artifact values (?, ?)");
				PreparedStatement report = h2.prepareStatement(
						"insert into report (token, deletion_sha256, created, deleted, rules_version, generator_version, answers, "
								+ "inventory, snapshot, artifact_sha256, pages) values (?, 'none', now(), false, 'aaaa', '0.1.0', '{}', null, ?, ?, ?)")) {
			artifact.setString(1, Sha256.hex(ZIP));
			artifact.setBytes(2, ZIP);
			artifact.executeUpdate();
			for (int number = 0; number < REPORTS; number++) {
				report.setString(1, token(number));
				report.setString(2, snapshot);
				report.setString(3, Sha256.hex(ZIP));
				report.setBytes(4, StoredFiles.of("pages", Map.of("de/report.html", "Bericht")).zip());
				report.executeUpdate();
			}
		}
	}

	private static void change(String url, String sql) throws SQLException {
		try (Connection h2 = DriverManager.getConnection(url, "sa", ""); Statement statement = h2.createStatement()) {
			statement.executeUpdate(sql);
		}
	}

	private static String token(int number) {
		return "moved%017d".formatted(number);
	}

}
