package dev.pghaadvisor.fuzz;

import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import dev.pghaadvisor.support.Sweep;
import org.opentest4j.TestAbortedException;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Checks a property against many inputs, each with its own seed. A whole {@link Sweep}
 * tries a few thousand inputs across all properties. {@code mvn test
 * -Dtest='*FuzzTests,ErrorPagesTests' -Dadvisor.fuzz=100000} sets the count, and {@code
 * -Dadvisor.fuzz.seed=7} sets the first seed. A failure reports the seed that reproduces
 * it.
 */
public final class Fuzz {

	private static final int INPUTS = Integer.getInteger("advisor.fuzz", Sweep.WHOLE ? 3_000 : 750);

	private static final long SEED = Long.getLong("advisor.fuzz.seed", 20_260);

	private Fuzz() {
	}

	/**
	 * Tests the property with the given share of the inputs (in thousandths), using at
	 * least one input.
	 */
	public static void each(int ofThousand, Consumer<RandomGenerator> property) {
		long inputs = Math.max(1, (long) INPUTS * ofThousand / 1000);
		LoggingSystem log = LoggingSystem.get(Fuzz.class.getClassLoader());
		log.setLogLevel("access", LogLevel.OFF);
		try {
			each(SEED, SEED + inputs, property);
		}
		finally {
			log.setLogLevel("access", null);
		}
	}

	private static void each(long from, long to, Consumer<RandomGenerator> property) {
		for (long seed = from; seed < to; seed++) {
			try {
				property.accept(new SplittableRandom(seed));
			}
			catch (TestAbortedException ex) {
				throw ex;
			}
			catch (AssertionError | RuntimeException ex) {
				throw new AssertionError(
						"To rerun only this input: -Dadvisor.fuzz=1 -Dadvisor.fuzz.seed=" + seed + "\n" + ex, ex);
			}
		}
	}

}
