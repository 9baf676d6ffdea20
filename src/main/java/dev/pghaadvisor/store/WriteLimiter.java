package dev.pghaadvisor.store;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.springframework.transaction.TransactionTimedOutException;

/**
 * Limits how many reports are stored at once. Each holds its zips until its commit, and
 * H2 copies them several times, so a burst would otherwise exhaust the heap.
 */
final class WriteLimiter {

	private static final int AT_ONCE = 2;

	/** A zip has each host's files, so a larger cluster is stored alone. */
	private static final int USUAL_HOSTS = 10;

	private final Semaphore free = new Semaphore(AT_ONCE, true);

	private final Duration patience;

	WriteLimiter(Duration patience) {
		this.patience = patience;
	}

	/**
	 * Runs the work when its turn comes.
	 * @throws TransactionTimedOutException if that takes too long, which asks the client
	 * to try again
	 */
	<T> T take(int hosts, Supplier<T> work) {
		int weight = (hosts > USUAL_HOSTS) ? AT_ONCE : 1;
		if (!acquire(weight)) {
			throw new TransactionTimedOutException("Too many reports are waiting to be stored");
		}
		try {
			return work.get();
		}
		finally {
			this.free.release(weight);
		}
	}

	private boolean acquire(int weight) {
		try {
			return this.free.tryAcquire(weight, this.patience.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

}
