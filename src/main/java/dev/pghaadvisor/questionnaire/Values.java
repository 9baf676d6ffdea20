package dev.pghaadvisor.questionnaire;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.pghaadvisor.yaml.Nearest;

/**
 * The values that the code supports for a question or setting. Rule files can offer any
 * subset of these values.
 *
 * @param <T> the type of the values
 */
public final class Values<T> {

	public static final Values<Boolean> ON_OFF = of(Map.of("on", true, "off", false));

	/** Maximum length of a string that is parsed as a number. */
	private static final int MAX_DIGITS = 18;

	private static final Pattern WHOLE = Pattern.compile("[0-9]+");

	private static final Pattern DECIMAL = Pattern.compile("[0-9]+(\\.[0-9]+)?");

	private final Function<String, Optional<T>> reader;

	private final Function<String, String> hint;

	/** A search reads the few words of the rule files many times. */
	private final Map<String, Optional<T>> known = new ConcurrentHashMap<>();

	private Values(Function<String, Optional<T>> reader, Function<String, String> hint) {
		this.reader = reader;
		this.hint = hint;
	}

	/** Accepts an enum's ids. */
	public static <T extends Enum<T> & Named> Values<T> of(Class<T> type) {
		List<String> names = Arrays.stream(type.getEnumConstants()).map(Named::id).toList();
		Map<String, T> meanings = Arrays.stream(type.getEnumConstants())
			.collect(Collectors.toMap(Named::id, Function.identity()));
		return new Values<>((word) -> Optional.ofNullable(meanings.get(word)), (word) -> Nearest.hint(word, names));
	}

	/** A fixed map of values. */
	public static <T> Values<T> of(Map<String, T> meanings) {
		List<String> names = meanings.keySet().stream().sorted().toList();
		return new Values<>((word) -> Optional.ofNullable(meanings.get(word)), (word) -> Nearest.hint(word, names));
	}

	/**
	 * Accepts whole numbers within an inclusive range, in the format that PostgreSQL and
	 * Patroni use.
	 */
	public static Values<Integer> numbers(int from, int to) {
		return whole(from, to, Long::intValue);
	}

	/** Accepts a whole number of bytes within an inclusive range. */
	public static Values<Long> bytes(long from, long to) {
		return whole(from, to, Function.identity());
	}

	/** Accepts decimal numbers within an inclusive range and keeps them as written. */
	public static Values<BigDecimal> decimals(int from, int to) {
		return new Values<>((word) -> read(word, DECIMAL).filter((number) -> within(number, from, to)),
				(word) -> "expected a number from " + from + " to " + to);
	}

	/** Adds a keyword for "no value". */
	public Values<Optional<T>> orNone(String none) {
		return new Values<>((word) -> word.equals(none) ? Optional.of(Optional.empty()) : read(word).map(Optional::of),
				(word) -> this.hint.apply(word) + " or " + none);
	}

	private static <T> Values<T> whole(long from, long to, Function<Long, T> meaning) {
		return new Values<>(
				(word) -> read(word, WHOLE).filter((number) -> within(number, from, to))
					.map((number) -> meaning.apply(number.longValueExact())),
				(word) -> "expected a whole number from " + from + " to " + to);
	}

	private static Optional<BigDecimal> read(String word, Pattern form) {
		return (word.length() <= MAX_DIGITS && form.matcher(word).matches()) ? Optional.of(new BigDecimal(word))
				: Optional.empty();
	}

	private static boolean within(BigDecimal number, long from, long to) {
		return number.compareTo(BigDecimal.valueOf(from)) >= 0 && number.compareTo(BigDecimal.valueOf(to)) <= 0;
	}

	/** Parses a value from a rule file. Returns empty if the value is unsupported. */
	public Optional<T> read(String word) {
		return this.known.computeIfAbsent(word, this.reader);
	}

	/** Returns a hint to append to the error for an unsupported value. */
	public String hint(String word) {
		return this.hint.apply(word);
	}

}
