package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/**
 * Reads a field that has one entry per line, from a list or from the text of a config
 * file.
 */
final class FieldLines {

	private static final int LONGEST = 1000;

	private FieldLines() {
	}

	/**
	 * Parses each line that isn't empty or a comment. A line's error names its position.
	 * @param parse throws {@link Refusal} or {@link IllegalArgumentException} for an
	 * invalid line
	 */
	static <T> List<T> read(InventoryReader reader, InventoryField<?> field, int most, Message valid,
			Function<String, T> parse) {
		Object given = reader.given(field);
		List<?> all = (given instanceof String text) ? text.lines().toList()
				: (given instanceof List<?> list) ? list : Stream.ofNullable(given).toList();
		List<T> entries = new ArrayList<>();
		for (int index = 0, seen = 0; index < all.size(); index++) {
			String place = field.id() + "[" + index + "]";
			if (!(all.get(index) instanceof String typed)) {
				reader.errors().add(place, Message.of("input.not-text", Shown.kind(all.get(index))), valid);
				break;
			}
			String line = typed.replaceAll("[\\ufeff\\u200b]", "").replaceAll("[\\t\\u00a0]", " ").strip();
			if (line.isEmpty() || line.startsWith("#")) {
				continue;
			}
			seen++;
			if (seen > most || line.length() > LONGEST) {
				reader.errors()
					.add(field.id(), Message.of("invalid.too-long"), Message.of("valid.short-lines", most, LONGEST));
				break;
			}
			try {
				entries.add(parse.apply(line));
			}
			catch (IllegalArgumentException ex) {
				reader.errors()
					.add(place, InvalidInputException.reasonOf(ex),
							(ex instanceof Refusal refusal) ? refusal.valid : valid);
			}
		}
		return List.copyOf(entries);
	}

	/** An invalid value, with advice for that value. */
	static final class Refusal extends InvalidInputException {

		private static final long serialVersionUID = 1;

		private final transient Message valid;

		Refusal(Message reason, Message valid) {
			super(reason);
			this.valid = valid;
		}

		Message valid() {
			return this.valid;
		}

	}

}
