package dev.pghaadvisor.plan.settings;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The units of PostgreSQL's settings (PostgreSQL manual, "Parameter Names and Values").
 * Their names are case-sensitive.
 */
enum Unit {

	BYTE("B", false, 1), KILOBYTE("kB", false, 1L << 10), MEGABYTE("MB", false, 1L << 20),
	GIGABYTE("GB", false, 1L << 30), TERABYTE("TB", false, 1L << 40),

	/** A page of a table. Some settings count pages, but no value can name this unit. */
	PAGE("", false, 8L << 10),

	MICROSECOND("us", true, 1), MILLISECOND("ms", true, 1000), SECOND("s", true, 1_000_000),
	MINUTE("min", true, 60_000_000), HOUR("h", true, 3_600_000_000L), DAY("d", true, 86_400_000_000L);

	private static final Pattern VALUE = Pattern.compile("\\s*(-?[0-9]{1,18}(?:[.][0-9]{1,18})?)\\s*([A-Za-z]*)\\s*");

	private final String symbol;

	private final boolean time;

	/** The size in bytes or microseconds. */
	private final long size;

	Unit(String symbol, boolean time, long size) {
		this.symbol = symbol;
		this.time = time;
		this.size = size;
	}

	/** Finds a unit by its name in {@code pg_settings.unit}. */
	static Unit of(String name) {
		return name.equals("8kB") ? PAGE
				: Arrays.stream(values()).filter((unit) -> unit.symbol.equals(name)).findFirst().orElseThrow();
	}

	/** The units that a value of this kind can name. */
	List<String> symbols() {
		return Arrays.stream(values())
			.filter((unit) -> unit.time == this.time && unit != PAGE)
			.map((unit) -> unit.symbol)
			.toList();
	}

	/** Formats a number of this unit. */
	String format(BigDecimal number) {
		return (number.signum() <= 0) ? number.toPlainString() : (this == PAGE)
				? number.multiply(BigDecimal.valueOf(8)).toPlainString() + "kB" : number.toPlainString() + this.symbol;
	}

	/**
	 * Converts a value to this unit.
	 * @param plain the setting's own unit, which applies to a number without a unit
	 * @throws IllegalArgumentException if the value isn't a number with a unit of the
	 * right kind
	 */
	double read(String value, Unit plain) {
		List<Unit> valid = Arrays.stream(values()).filter((unit) -> unit.time == this.time && unit != PAGE).toList();
		Matcher parts = VALUE.matcher(value);
		Unit unit = !parts.matches() ? null : parts.group(2).isEmpty() ? plain
				: valid.stream().filter((one) -> one.symbol.equals(parts.group(2))).findFirst().orElse(null);
		if (unit == null || unit.time != this.time) {
			throw new IllegalArgumentException(value + " isn't a number with one of the units " + symbols());
		}
		return new BigDecimal(parts.group(1)).multiply(BigDecimal.valueOf(unit.size)).doubleValue() / this.size;
	}

}
