package dev.pghaadvisor.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

import com.zaxxer.hikari.HikariDataSource;
import dev.pghaadvisor.advice.Recommendations;
import org.awaitility.Awaitility;
import org.h2.jdbcx.JdbcDataSource;
import org.h2.store.fs.FileBase;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link OnDisk}, using a file that tracks what a power failure would lose, and
 * that can refuse a write.
 */
class OnDiskTests {

	private static final Watched FILES = new Watched();

	/** The write that counts this down to zero fails. */
	private static final AtomicInteger WRITES_UNTIL_FULL = new AtomicInteger();

	private static volatile boolean inMemory;

	private final JdbcDataSource store = new JdbcDataSource();

	private final JdbcClient client = JdbcClient.create(this.store);

	private JdbcTransactionManager transactions;

	@BeforeAll
	static void watch() {
		FilePath.register(FILES);
	}

	@AfterAll
	static void watchNoMore() {
		FilePath.unregister(FILES);
	}

	@BeforeEach
	void open(@TempDir Path folder) {
		this.store.setURL("jdbc:h2:watched:" + folder + "/store;WRITE_DELAY=0;DB_CLOSE_DELAY=-1");
		this.transactions = new JdbcTransactionManager(this.store);
	}

	@AfterEach
	void close() {
		this.client.sql("shutdown").update();
	}

	@Test
	void commitReturnsOnlyAfterDataIsOnDisk() {
		insertWith(new OnDisk(this.transactions, this.store));
		assertThat(inMemory).isFalse();
	}

	/** Shows why {@link OnDisk} is needed. */
	@Test
	void withoutOnDiskAPowerCutLosesCommittedData() {
		insertWith(new TransactionTemplate(this.transactions));
		assertThat(inMemory).isTrue();
	}

	@Test
	void aStoreThatClosesBeforeTheSyncConfirmsNothing() {
		TransactionSynchronization closing = new TransactionSynchronization() {
			@Override
			public void afterCommit() {
				OnDiskTests.this.client.sql("shutdown immediately").update();
			}
		};
		assertThatExceptionOfType(DataAccessException.class)
			.isThrownBy(() -> new OnDisk(this.transactions, this.store)
				.executeWithoutResult((status) -> TransactionSynchronizationManager.registerSynchronization(closing)))
			.withMessageContaining("CHECKPOINT SYNC");
	}

	/** A crash leaves what a copy of the open file has. */
	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows can't copy a locked file")
	void aCrashLosesNoCommitThatReusedSpace(@TempDir Path folder) throws IOException {
		Random random = new Random(1);
		int commits = 0;
		for (int start = 0; start < 10; start++) {
			try (SingleConnectionDataSource running = connect(folder.resolve("running"))) {
				JdbcClient sql = JdbcClient.create(running);
				sql.sql("create table if not exists report (id int primary key, snapshot varchar)").update();
				OnDisk transaction = new OnDisk(new JdbcTransactionManager(running), running);
				for (int report = 0; report < 4; report++) {
					JdbcClient.StatementSpec insert = sql.sql("insert into report values (?, ?)")
						.params(++commits, "x".repeat(random.nextInt(100_000)));
					transaction.execute((status) -> insert.update());
					Files.copy(folder.resolve("running.mv.db"), folder.resolve("crashed.mv.db"),
							StandardCopyOption.REPLACE_EXISTING);
					assertThat(reportsIn(folder.resolve("crashed"))).isEqualTo(commits);
				}
			}
		}
	}

	/** Lets H2 reuse space at once, instead of after 45 s. */
	private static SingleConnectionDataSource connect(Path store) {
		return new SingleConnectionDataSource("jdbc:h2:" + store + ";WRITE_DELAY=0;RETENTION_TIME=0", true);
	}

	private static int reportsIn(Path store) {
		try (SingleConnectionDataSource reopened = connect(store)) {
			return JdbcClient.create(reopened).sql("select count(*) from report").query(Integer.class).single();
		}
	}

	/**
	 * The requests follow each other so closely that the pool never tests its connection.
	 * With only one connection, the sync must use the transaction's.
	 */
	@Test
	void aBusyStoreReopensAfterAFullDisk(@TempDir Path folder) {
		try (ConfigurableApplicationContext advisor = StoreOnly
			.run("--advisor.data=watched:" + folder + "/reports;TRACE_LEVEL_FILE=0")) {
			HikariDataSource pool = advisor.getBean(HikariDataSource.class);
			pool.getHikariConfigMXBean().setMaximumPoolSize(1);
			pool.getHikariPoolMXBean().softEvictConnections();
			Reports reports = advisor.getBean(Reports.class);
			List<String> acknowledged = new ArrayList<>();
			int refused = 0;
			for (int write = 1; write <= 6; write++) {
				acknowledged.add(reports.create(Recommendations.blocked(), true).token());
				WRITES_UNTIL_FULL.set(write);
				try {
					acknowledged.add(reports.create(Recommendations.blocked(), true).token());
				}
				catch (DataAccessException | TransactionException ex) {
					refused++;
				}
				WRITES_UNTIL_FULL.set(0);
				awaitReopened(reports, acknowledged.get(0));
			}
			assertThat(acknowledged).allMatch((token) -> reports.find(token) instanceof Lookup.Found);
			assertThat(refused).isPositive();
		}
	}

	private static void awaitReopened(Reports reports, String token) {
		Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> reports.find(token) != null);
	}

	private void insertWith(TransactionTemplate transaction) {
		this.client.sql("create table report (token varchar)").update();
		this.client.sql("checkpoint sync").update();
		assertThat(inMemory).isFalse();
		transaction.execute((status) -> this.client.sql("insert into report values ('one')").update());
	}

	/** H2 creates one instance per path. */
	public static final class Watched extends FilePathWrapper {

		@Override
		public String getScheme() {
			return "watched";
		}

		@Override
		public FileChannel open(String mode) throws IOException {
			return new WatchedFile(super.open(mode));
		}

	}

	private static final class WatchedFile extends FileBase {

		private final FileChannel file;

		WatchedFile(FileChannel file) {
			this.file = file;
		}

		@Override
		public int write(ByteBuffer bytes) throws IOException {
			inMemory = true;
			return this.file.write(bytes);
		}

		@Override
		public int write(ByteBuffer bytes, long position) throws IOException {
			if (WRITES_UNTIL_FULL.decrementAndGet() == 0) {
				throw new IOException("No space left on device");
			}
			inMemory = true;
			return this.file.write(bytes, position);
		}

		@Override
		public void force(boolean metaData) throws IOException {
			this.file.force(metaData);
			inMemory = false;
		}

		@Override
		public int read(ByteBuffer bytes) throws IOException {
			return this.file.read(bytes);
		}

		@Override
		public int read(ByteBuffer bytes, long position) throws IOException {
			return this.file.read(bytes, position);
		}

		@Override
		public long position() throws IOException {
			return this.file.position();
		}

		@Override
		public FileChannel position(long position) throws IOException {
			this.file.position(position);
			return this;
		}

		@Override
		public long size() throws IOException {
			return this.file.size();
		}

		@Override
		public FileChannel truncate(long size) throws IOException {
			this.file.truncate(size);
			return this;
		}

		@Override
		public FileLock tryLock(long position, long size, boolean shared) throws IOException {
			return this.file.tryLock(position, size, shared);
		}

		@Override
		protected void implCloseChannel() throws IOException {
			this.file.close();
		}

	}

}
