package dev.pghaadvisor.store;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Transactions that return only after H2's file is synced to disk. The operating system
 * can buffer H2's commits for 30 s, so a power failure can lose them (H2, "Durability
 * Problems"). Other databases sync on commit.
 */
final class OnDisk extends TransactionTemplate {

	private final transient JdbcClient store;

	OnDisk(PlatformTransactionManager transactions, DataSource store) {
		super(transactions);
		this.store = JdbcClient.create(store);
	}

	@Override
	public <T extends @Nullable Object> T execute(TransactionCallback<T> action) {
		return super.execute((status) -> {
			T result = action.doInTransaction(status);
			TransactionSynchronizationManager.registerSynchronization(new Sync(this.store));
			return result;
		});
	}

	/**
	 * Syncs on the transaction's own connection. A commit writes nothing if another
	 * request's error has just closed the store (H2, MVStore.store), and a new connection
	 * would hide that by reopening it.
	 */
	private record Sync(JdbcClient store) implements TransactionSynchronization {

		@Override
		public void afterCommit() {
			this.store.sql("CHECKPOINT SYNC").update();
		}

	}

}
