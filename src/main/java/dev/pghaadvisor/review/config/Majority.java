package dev.pghaadvisor.review.config;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the file that most others agree with, so that a finding names the odd one. */
public final class Majority {

	private Majority() {
	}

	/**
	 * Passes on each file whose known value differs from most, with one that has the
	 * usual value.
	 */
	public static <T> void outliers(List<T> all, Function<T, String> value, BiConsumer<T, T> action) {
		List<T> known = all.stream()
			.filter((one) -> !value.apply(one).isEmpty() && !Entry.isPlaceholder(value.apply(one)))
			.toList();
		of(known, value::apply).ifPresent((usual) -> known.stream()
			.filter((one) -> !value.apply(one).equals(value.apply(usual)))
			.forEach((one) -> action.accept(one, usual)));
	}

	/** In a tie, the first one wins. */
	public static <T> Optional<T> of(List<T> all, Function<T, Object> value) {
		Map<Object, Long> counts = all.stream().collect(Collectors.groupingBy(value, Collectors.counting()));
		return all.stream().max(Comparator.comparing((one) -> counts.getOrDefault(value.apply(one), 0L)));
	}

}
