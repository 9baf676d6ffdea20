package dev.pghaadvisor.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;

import org.h2.jdbcx.JdbcDataSource;
import org.h2.store.fs.FileBase;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OnDisk}, using a file that tracks what a power failure would lose.
 */
class OnDiskTests {

	private static final Watched FILES = new Watched();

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
