package dev.pghaadvisor.questionnaire;

/**
 * Declares a question or setting that the code reads. Loading fails if the rule files
 * don't define this choice, or if they offer unsupported values.
 *
 * @param <T> the value type
 */
public sealed interface Choice<T> {

	/** The choice's name in the rule files. */
	String id();

	Values<T> values();

	/**
	 * Converts a value from the rule files.
	 * @throws IllegalArgumentException if the value is unsupported
	 */
	default T read(String word) {
		return values().read(word)
			.orElseThrow(() -> new IllegalArgumentException(
					"\"" + word + "\" is not a valid value for " + id() + ": " + values().hint(word)));
	}

	/** A question whose answer the code reads directly. */
	record Asked<T>(String id, Values<T> values) implements Choice<T> {
	}

	/** A setting whose value is chosen by the rules. */
	record Ruled<T>(String id, Values<T> values) implements Choice<T> {
	}

}
