package dev.pghaadvisor.plan.inventory;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.PlainText;
import org.jspecify.annotations.Nullable;

/** A kind of quantity, with the units that it accepts. */
enum Measure {

	COUNT("valid.number", "", 1, 0),

	CORES("valid.number", "v?cpus?|cores?", 1, 0),

	SECONDS("valid.number", "s|secs?|seconds?", 1, 0),

	DAYS("valid.number", "d|days?|tage?", 1, 0),

	/** Accepts the output of {@code free} and {@code df}. GB is read as GiB. */
	GIB("valid.number.gb", "[kmgt](i?b|i|bytes?)?|(kilo|mega|giga|tera)bytes?", 1024, 2),

	/** An amount of data, which is rounded up so that it fits. */
	DATA(GIB.range, GIB.units.pattern(), GIB.step, GIB.own),

	/** Accepts the output of {@code ethtool}. */
	MBIT("valid.number.mbit", "[kmg](b|bits?|be)?(/s|ps)?|(kilo|mega|giga)bits?(/s)?", 1000, 1);

	private static final String PREFIXES = "kmgt";

	/** Some countries separate thousands with spaces or apostrophes. */
	private static final Pattern QUANTITY = Pattern
		.compile("([0-9]{1,12}|[0-9]{1,3}(?:[ '\u2019][0-9]{3}){1,3})([.,][0-9]{1,6})? ?([A-Za-z][A-Za-z/]{0,12})?");

	/**
	 * Matches numbers whose separator could be a thousands separator or a decimal point,
	 * depending on the locale.
	 */
	private static final Pattern AMBIGUOUS = Pattern.compile("[1-9][0-9]{0,2}[.,][0-9]{3}( ?[A-Za-z/]+)?");

	private static final Pattern BYTES = Pattern.compile("[KMGkmg]i?B(/s|ps)?");

	private final String range;

	private final Pattern units;

	private final int step;

	private final int own;

	/**
	 * @param range the key of the text that states the range and the unit
	 * @param step the factor between adjacent unit prefixes
	 * @param own index of the target unit's prefix in {@link #PREFIXES}
	 */
	Measure(String range, String units, int step, int own) {
		this.range = range;
		this.units = Pattern.compile(units);
		this.step = step;
		this.own = own;
	}

	/** Describes valid input. */
	Message valid(int most) {
		return Message.of(this.range, most);
	}

	/**
	 * Reads a JSON number, or text with an optional unit.
	 * @throws IllegalArgumentException if the value is not a whole number from 1 to the
	 * maximum
	 */
	int read(@Nullable Object given, int most) {
		BigDecimal value;
		if (given instanceof String text) {
			value = read(PlainText.of(text));
		}
		else if (given instanceof Number number && Double.isFinite(number.doubleValue())) {
			value = BigDecimal.valueOf(number.doubleValue());
		}
		else {
			throw new InvalidInputException(Message.of("input.not-number", Shown.kind(given)));
		}
		// Round down: free shows 31.2 GiB on a host with 32 GiB.
		BigDecimal whole = value.setScale(0, (this == DATA) ? RoundingMode.UP : RoundingMode.DOWN);
		if (whole.signum() <= 0 || whole.compareTo(BigDecimal.valueOf(most)) > 0) {
			throw new InvalidInputException(Message.of("invalid.range", Shown.of(given.toString())));
		}
		if (this != GIB && this != DATA && whole.compareTo(value) != 0) {
			throw new InvalidInputException(Message.of("invalid.whole-number", Shown.of(given.toString())));
		}
		return whole.intValueExact();
	}

	private BigDecimal read(String text) {
		if (AMBIGUOUS.matcher(text).matches()) {
			throw new InvalidInputException(Message.of("input.separator", Shown.of(text)));
		}
		Matcher quantity = QUANTITY.matcher(text);
		if (!quantity.matches()) {
			throw new InvalidInputException(Message.of("invalid.number", Shown.of(text)));
		}
		String fraction = (quantity.group(2) != null) ? quantity.group(2).replace(',', '.') : "";
		BigDecimal number = new BigDecimal(quantity.group(1).replaceAll("[^0-9]", "") + fraction);
		return (quantity.group(3) != null) ? converted(number, quantity.group(3), text) : number;
	}

	private BigDecimal converted(BigDecimal number, String unit, String text) {
		String lower = unit.toLowerCase(Locale.ROOT);
		if (this == MBIT && BYTES.matcher(unit).matches()) {
			throw new InvalidInputException(Message.of("input.bits-or-bytes", Shown.of(text)));
		}
		if (!this.units.matcher(lower).matches()) {
			throw new InvalidInputException(Message.of("input.unit", Shown.of(text)));
		}
		return (this.step == 1) ? number : number.multiply(
				BigDecimal.valueOf(this.step).pow(PREFIXES.indexOf(lower.charAt(0)) - this.own, MathContext.DECIMAL64));
	}

}
