package dev.pghaadvisor.plan.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import dev.pghaadvisor.plan.network.Ipv4Address;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.questionnaire.Typed;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.Nearest;
import dev.pghaadvisor.yaml.PlainText;
import org.jspecify.annotations.Nullable;

/** Reads individual values and collects their errors. */
final class FieldErrors {

	/** Stop after this many errors, since the input is probably not an inventory. */
	private static final int MAX_ERRORS = 20;

	private final List<InputError> all = new ArrayList<>();

	/** The mutable list of errors, which other checks add to. */
	List<InputError> all() {
		return this.all;
	}

	void add(String field, Message reason, Message valid) {
		this.all.add(new InputError(field, reason, List.of(valid)));
	}

	<T> @Nullable T text(String field, @Nullable Object given, Function<String, T> parse, Message valid,
			@Nullable String joint, @Nullable T otherwise) {
		if (!(given instanceof String typed)) {
			add(field, Message.of("input.not-text", Shown.kind(given)), valid);
			return otherwise;
		}
		String text = PlainText.of(typed);
		try {
			return parse.apply(text);
		}
		catch (IllegalArgumentException ex) {
			// Cells that were pasted into one field make no name.
			boolean cells = Typed.list(text).size() > 1 && Typed.list(text).stream().anyMatch(Ipv4Address::isOne);
			String corrected = (joint != null && !cells) ? Typed.corrected(text, joint, parse) : null;
			add(field, InvalidInputException.reasonOf(ex), (corrected != null) ? Message.plain(corrected) : valid);
			return otherwise;
		}
	}

	@Nullable Integer number(String field, @Nullable Object given, Measure measure, int most, @Nullable Integer otherwise) {
		try {
			return measure.read(given, most);
		}
		catch (IllegalArgumentException ex) {
			add(field, InvalidInputException.reasonOf(ex), measure.valid(most));
			return otherwise;
		}
	}

	void rejectUnknown(String prefix, Map<?, ?> given, List<String> known) {
		for (Object key : given.keySet()) {
			String name = String.valueOf(key);
			if (!known.contains(name) && this.all.size() < MAX_ERRORS) {
				this.all.add(InputError.among(prefix + Shown.visible(name),
						Message.of("input.no-field", Shown.of(name), Nearest.of(name, known)), known));
			}
		}
	}

}
