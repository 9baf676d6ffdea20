package dev.pghaadvisor.review.config;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the file that most others agree with, so that a finding names the odd one. */
public final class Majority {

	private Majority() {
	}

	/** In a tie, the first one wins. */
	public static <T> Optional<T> of(List<T> all, Function<T, Object> value) {
		Map<Object, Long> counts = all.stream().collect(Collectors.groupingBy(value, Collectors.counting()));
		return all.stream().max(Comparator.comparing((one) -> counts.getOrDefault(value.apply(one), 0L)));
	}

}
