package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * Parses values from forms and API requests, and writes them as JSON.
 *
 * @param <T> the value type
 * @param schema the type's OpenAPI schema
 * @param reader parses a value and reports errors
 * @param writer converts a value to a JSON string, number or list
 * @param valid checks the range of a parsed value
 */
record FieldType<T>(Map<String, Object> schema, Reader<T> reader, Function<T, Object> writer, Predicate<T> valid) {

	static final Map<String, Object> STRINGS = Map.of("type", "array", "items", Map.of("type", "string"));

	/** Reads one JSON value. */
	interface Reader<T> {

		/**
		 * Returns the value, or the fallback if the input is invalid.
		 * @param errors collects any errors
		 * @param field the field name for the error
		 */
		@Nullable T read(FieldErrors errors, String field, @Nullable Object given, @Nullable T otherwise);

	}

	/**
	 * A type without a reader, for values that depend on other fields. The field must
	 * supply a reader through {@code readBy}.
	 */
	static <T> FieldType<T> dependent(Map<String, Object> schema, Function<T, Object> writer) {
		return new FieldType<>(schema, (errors, field, given, otherwise) -> otherwise, writer, (value) -> true);
	}

	/**
	 * A text value that identifies an existing resource, such as an address. Error
	 * messages don't suggest an alternative spelling.
	 */
	static <T> FieldType<T> text(Function<String, T> parse, Message valid) {
		return text((errors, field, given, otherwise) -> errors.text(field, given, parse, valid, null, otherwise));
	}

	/**
	 * A name that the user chooses. Error messages suggest the closest valid name.
	 * @param joint the replacement for invalid characters
	 */
	static <T> FieldType<T> name(Function<String, T> parse, Message valid, String joint) {
		return text((errors, field, given, otherwise) -> errors.text(field, given, parse, valid, joint, otherwise));
	}

	private static <T> FieldType<T> text(Reader<T> reader) {
		return new FieldType<>(Map.of("type", "string"), reader, Object::toString, (value) -> true);
	}

	/** A list that the field reads line by line. */
	static <T> FieldType<List<T>> lines() {
		return lines(Object::toString);
	}

	static <T> FieldType<List<T>> lines(Function<T, String> line) {
		return dependent(STRINGS, (entries) -> entries.stream().map(line).toList());
	}

	/** A whole number from 1 to the maximum. */
	static FieldType<Integer> number(Measure measure, int most) {
		return new FieldType<>(Map.of("type", "integer", "format", "int32", "minimum", 1, "maximum", most),
				(errors, field, given, otherwise) -> errors.number(field, given, measure, most, otherwise),
				(value) -> value, (value) -> value >= 1 && value <= most);
	}

	/**
	 * A list of strings, or a single string with separators.
	 * @param placeholder the value to use for an entry that can't be parsed
	 * @param wrongLength the key of the error for a list of the wrong length
	 * @param upTo the key of the text that states the most entries
	 */
	static <T> FieldType<List<T>> list(Function<String, T> parse, Message valid, T placeholder, String wrongLength,
			String upTo, int fewest, int most) {
		return new FieldType<>(STRINGS, (errors, field, given, otherwise) -> {
			Object list = (given instanceof String text) ? Typed.list(text) : given;
			if (!(list instanceof List<?> entries) || entries.size() < fewest || entries.size() > most) {
				errors.add(field, Message.of(wrongLength, fewest, most),
						(list instanceof List<?> all && !all.isEmpty()) ? Message.of(upTo, most) : valid);
				return otherwise;
			}
			List<T> values = new ArrayList<>();
			for (int index = 0; index < entries.size(); index++) {
				T value = errors.text(field + "[" + index + "]", entries.get(index), parse, valid, null, placeholder);
				values.add((value != null) ? value : placeholder);
			}
			return List.copyOf(values);
		}, (values) -> values.stream().map(Object::toString).toList(), (values) -> values.size() >= fewest);
	}

	/** Returns a type that tidies each value after reading it. */
	FieldType<T> then(UnaryOperator<T> tidy) {
		return new FieldType<>(this.schema, (errors, field, given, otherwise) -> {
			T value = this.reader.read(errors, field, given, otherwise);
			return (value != null) ? tidy.apply(value) : null;
		}, this.writer, this.valid);
	}

}
