package dev.pghaadvisor.questionnaire;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** An enum whose constants have an id in files, forms and JSON. */
public interface Named {

	/**
	 * The id used in files, forms and JSON. Defaults to the name in lower case with
	 * hyphens.
	 */
	default String id() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	/** Implemented by {@link Enum}. */
	String name();

	/** Finds the constant with the given id. */
	static <T extends Enum<T> & Named> Optional<T> find(Class<T> type, String id) {
		return Arrays.stream(type.getEnumConstants()).filter((candidate) -> candidate.id().equals(id)).findFirst();
	}

	/**
	 * Returns the constant with the given id.
	 * @throws IllegalArgumentException if no constant has this id
	 */
	static <T extends Enum<T> & Named> T of(Class<T> type, String id) {
		return find(type, id).orElseThrow(() -> new IllegalArgumentException(
				"\"" + id + "\" is not one of " + Arrays.stream(type.getEnumConstants()).map(Named::id).toList()));
	}

}
