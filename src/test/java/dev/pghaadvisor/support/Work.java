package dev.pghaadvisor.support;

import java.util.Locale;

/**
 * Kinds of work that must not overlap, because one slows the other down. Tasks of the
 * same kind can run in parallel. Tasks of neither kind can run at any time.
 */
public enum Work {

	/** A drill, from the fault until the cluster is healthy again. */
	TIMED,

	/** CPU-heavy work that can wait a minute. */
	HEAVY;

	private static final Object LOCK = new Object();

	private int running;

	private int waiting;

	/**
	 * A task that can throw a checked exception.
	 *
	 * @param <T> the result type
	 * @param <E> the exception type
	 */
	public interface Task<T, E extends Throwable> {

		T run() throws E;

	}

	/** Runs the task as soon as no task of the other kind is running. */
	public <T, E extends Throwable> T during(Task<T, E> task) throws E {
		enter();
		try {
			return task.run();
		}
		finally {
			leave();
		}
	}

	/**
	 * Uses a plain monitor, because JUnit holds its locks for whole classes. JUnit might
	 * also start a third thread to replace one that is waiting.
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
