package dev.pghaadvisor.forecast;

import java.util.Locale;

/**
 * A write outage with its explanation.
 *
 * @param span its length, counted from the repair if it is unbounded
 * @param unbounded whether it needs a manual repair
 * @param how the formula in words
 */
record Outage(Span span, boolean unbounded, String how) {

	static Outage bounded(Span span, String how) {
		return new Outage(span, false, how);
	}

	/** Formats seconds for {@link #how}. */
	static String seconds(double value) {
		return (value == Math.rint(value)) ? String.valueOf((long) value) : String.format(Locale.ROOT, "%.1f", value);
	}

}
