package dev.pghaadvisor.plan.inventory;

import java.time.LocalTime;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;

/** Parses a time of day in common formats, such as 02:00, 2.30, 14:00:00 or 2 am. */
final class TimeOfDay {

	static final Message VALID = Message.of("valid.time");

	private static final Pattern TIME = Pattern
		.compile("([01]?[0-9]|2[0-3])(?:[:.]([0-5][0-9])(?::00)?)? ?(?:([ap])[.]?m[.]?|h|uhr)?");

	private TimeOfDay() {
	}

	static LocalTime parse(String text) {
		Matcher time = TIME.matcher(text.toLowerCase(Locale.ROOT));
		if (!time.matches() || (time.group(3) != null && Integer.parseInt(time.group(1)) > 12)) {
			throw new InvalidInputException(Message.of("invalid.time", Shown.of(text)));
		}
		int hour = Integer.parseInt(time.group(1));
		if (time.group(3) != null) {
			hour = hour % 12 + (time.group(3).equals("p") ? 12 : 0);
		}
		return LocalTime.of(hour, (time.group(2) != null) ? Integer.parseInt(time.group(2)) : 0);
	}

}
