package dev.pghaadvisor.lab;

import java.util.Locale;

/**
 * Kinds of work that must not overlap, because one slows the other down. Work of the same
 * kind can run in parallel, and so can all other work.
 */
enum Work {

	/** A drill, from the fault until the cluster is healthy again. */
	TIMED,

	/** CPU-heavy work that can wait a minute. */
	HEAVY;

	private static final Object LOCK = new Object();

	private int running;

	private int waiting;

	/**
	 * Work that may throw.
	 *
	 * @param <T> the result type
	 * @param <E> the exception type
	 */
	interface Task<T, E extends Throwable> {

		T run() throws E;

	}

	/** Does the work as soon as none of the other kind runs. */
	<T, E extends Throwable> T during(Task<T, E> task) throws E {
		enter();
		try {
			return task.run();
		}
		finally {
			leave();
		}
	}

	/**
	 * Uses a plain monitor, because JUnit holds its locks for whole classes. It may also
	 * replace a waiting thread with a third one.
	 */
	private void enter() {
		long start = System.nanoTime();
		synchronized (LOCK) {
			this.waiting++;
			try {
				while (mustWait()) {
					LOCK.wait();
				}
				this.running++;
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				throw new IllegalStateException("Interrupted", ex);
			}
			finally {
				this.waiting--;
			}
		}
		double seconds = (System.nanoTime() - start) / 1e9;
		if (seconds > 1) {
			Took.part(name().toLowerCase(Locale.ROOT) + " work waited", seconds);
		}
	}

	/** Waiting drills have priority. */
	private boolean mustWait() {
		return (this == TIMED) ? HEAVY.running > 0 : TIMED.running + TIMED.waiting > 0;
	}

	private void leave() {
		synchronized (LOCK) {
			this.running--;
			LOCK.notifyAll();
		}
	}

}
