package dev.pghaadvisor.support;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Decides how many of a long test's cases run. {@code ADVISOR_SWEEPS} is {@code sample}
 * or {@code whole}. Only the lab defaults to whole sweeps, because its results are
 * published.
 */
public final class Sweep {

	public static final boolean WHOLE = isWhole();

	private Sweep() {
	}

	private static boolean isWhole() {
		String usual = (System.getProperty("lab.suite") != null) ? "whole" : "sample";
		return switch (System.getenv().getOrDefault("ADVISOR_SWEEPS", usual)) {
			case "whole" -> true;
			case "sample" -> false;
			default -> throw new IllegalArgumentException("Set ADVISOR_SWEEPS to sample or whole.");
		};
	}

	/** The number of seeded cases. {@code -Dproperties.cases=N} sets another one. */
	public static int cases(int sample, int whole) {
		return Integer.getInteger("properties.cases", WHOLE ? whole : sample);
	}

	/**
	 * Returns all cases, or a sample of evenly spaced ones that starts with the first.
	 */
	public static <T> List<T> of(int sample, List<T> all) {
		if (WHOLE || all.size() <= sample) {
			return all;
		}
		return IntStream.range(0, sample).mapToObj((index) -> all.get(index * all.size() / sample)).toList();
	}

}
