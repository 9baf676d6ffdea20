package dev.pghaadvisor.store;

import java.io.File;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.util.Objects;
import java.util.Optional;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.document.SharedPages;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FileUtils;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Opens the store and schedules the deletion of expired reports. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class StoreConfiguration {

	private static final String H2_FILE = "jdbc:h2:file:";

	static {
		FilePath.register(new OwnerOnlyFiles());
	}

	/** Flyway opens the first connection. */
	@Bean
	FlywayMigrationStrategy migrateIfReadable(@Value("${spring.datasource.url:}") String url) {
		return (flyway) -> {
			embedded(url).ifPresent(ReadableStore::require);
			flyway.migrate();
		};
	}

	/** This name replaces Spring Boot's check of the working directory. */
	@Bean
	StoreDisk diskSpaceHealthIndicator(@Value("${spring.datasource.url:}") String url) {
		return new StoreDisk(embedded(url).map((path) -> new File(FileUtils.unwrap(path) + ".mv.db")).orElse(null));
	}

	/** The path of an embedded store, without its extension. */
	private static Optional<String> embedded(String url) {
		return url.startsWith(H2_FILE) ? Optional.of(url.substring(H2_FILE.length()).split(";", 2)[0])
				: Optional.empty();
	}

	/** Detects a read-only store at startup. */
	@Bean
	Reports reports(ReportWriter writer, SharedPages pages, ReportRows rows, Artifacts artifacts,
			PlatformTransactionManager transactions, DataSource store, @Nullable Capacity capacity)
			throws SQLException {
		try (Connection connection = store.getConnection()) {
			if (connection.isReadOnly()) {
				throw new SQLException("The store is read-only.", null, StoreFailure.READ_ONLY);
			}
			TransactionTemplate transaction = connection.getMetaData().getDatabaseProductName().equals("H2")
					? new OnDisk(transactions, store) : new TransactionTemplate(transactions);
			return new Reports(writer, pages, rows, artifacts, transaction, Clock.systemUTC(), capacity);
		}
	}

	/** A store that failed to open has no reports bean, and is left alone. */
	@Bean
	@DependsOn("reports")
	@Nullable Compaction compaction(@Value("${spring.datasource.url:}") String url, DataSource store) throws SQLException {
		return embedded(url).isPresent() ? new Compaction(store.unwrap(HikariDataSource.class)) : null;
	}

	/** Limits the number of reports only if advisor.reports.most is set. */
	@Bean
	@ConditionalOnProperty("advisor.reports.most")
	Capacity capacity(@Value("${advisor.reports.most}") long most, ReportRows rows) {
		return new Capacity(most, rows::countKept);
	}

	/** Migrates at startup so that old report links work from the first request. */
	@Bean
	@ConditionalOnProperty("advisor.reports.move-from")
	H2ToPostgresMigration move(DataSource store, Reports reports, ReportProperties properties) throws SQLException {
		H2ToPostgresMigration move = new H2ToPostgresMigration(store, reports);
		move.from(Objects.requireNonNull(properties.moveFrom()));
		return move;
	}

	/** Reports are kept forever unless advisor.reports.retention is set. */
	@Bean
	@ConditionalOnProperty("advisor.reports.retention")
	Retention retention(Reports reports, ReportProperties properties, DataSource store) {
		JdbcClient database = JdbcClient.create(store);
		return new Retention(reports, Objects.requireNonNull(properties.retention()), InstantSource.system(),
				() -> database.sql("select current_timestamp").query(OffsetDateTime.class).single().toInstant());
	}

}
