package dev.pghaadvisor.forecast.client;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.questionnaire.Named;

/**
 * Timeline of a client's states, without gaps. In files, a timeline is written as {@code
 * works 0.1, hangs 3.2, works 21.0}.
 *
 * @param stretches the periods in chronological order, or empty if not recorded
 */
public record Lane(List<Stretch> stretches) {

	private static final Pattern SECONDS = Pattern.compile("-?[0-9]{1,6}[.][0-9]{1,2}");

	/** The placeholder for a timeline that was not recorded. */
	public static final Lane UNKNOWN = new Lane(List.of());

	/**
	 * A period during which the state does not change.
	 *
	 * @param state the client's state
	 * @param until the end of the period, in seconds since the fault, with at most two
	 * decimal places
	 */
	public record Stretch(ClientState state, double until) {

		@Override
		public String toString() {
			return this.state.id() + " " + this.until;
		}

	}

	/**
	 * @throws IllegalArgumentException if the stretches are not in chronological order
	 */
	public Lane {
		stretches = List.copyOf(stretches);
		double last = Double.NEGATIVE_INFINITY;
		for (Stretch stretch : stretches) {
			if (!(stretch.until() > last) || stretch.until() != Lane.hundredths(stretch.until())) {
				throw new IllegalArgumentException(
						"\"" + stretch + "\" must end after " + last + " and have at most two decimal places");
			}
			last = stretch.until();
		}
	}

	/**
	 * Merges adjacent periods with the same state and drops periods that are too short to
	 * show.
	 * @param stretches the periods in chronological order, with any precision
	 */
	public static Lane of(List<Stretch> stretches) {
		List<Stretch> joined = new ArrayList<>();
		for (Stretch stretch : stretches) {
			Stretch rounded = new Stretch(stretch.state(), Lane.hundredths(stretch.until()));
			Stretch before = joined.isEmpty() ? null : joined.getLast();
			if (before != null && rounded.until() <= before.until()) {
				continue;
			}
			if (before != null && before.state() == rounded.state()) {
				joined.removeLast();
			}
			joined.add(rounded);
		}
		return new Lane(joined);
	}

	/**
	 * Parses the format that {@link #toString()} writes.
	 * @throws IllegalArgumentException if the text is malformed
	 */
	public static Lane parse(String text) {
		return text.isEmpty() ? UNKNOWN : new Lane(Arrays.stream(text.split(", ", -1)).map(Lane::stretch).toList());
	}

	private static Stretch stretch(String text) {
		String[] words = text.split(" ", -1);
		if (words.length != 2 || !SECONDS.matcher(words[1]).matches()) {
			throw new IllegalArgumentException("\"" + text + "\" must be a state followed by its end time in seconds");
		}
		return new Stretch(Named.of(ClientState.class, words[0]), Double.parseDouble(words[1]));
	}

	/** How long the client was in a state after the fault. */
	public double secondsIn(ClientState state) {
		double seconds = 0;
		double from = 0;
		for (Stretch stretch : this.stretches) {
			double until = Math.max(from, stretch.until());
			if (stretch.state() == state) {
				seconds += until - from;
			}
			from = until;
		}
		return hundredths(seconds);
	}

	/** Rounds a time to two decimal places, as recordings require. */
	public static double hundredths(double seconds) {
		return Math.rint(seconds * 100) / 100;
	}

	@Override
	public String toString() {
		return this.stretches.stream().map(Stretch::toString).collect(Collectors.joining(", "));
	}

}
