package dev.pghaadvisor.web.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.MessageArguments;

/**
 * The values to point out in a file.
 *
 * @param typed what the user entered
 * @param examples what stands in for the fields that the user has yet to fill in
 */
public record Marks(Set<String> typed, Set<String> examples) {

	/** A whole name, address or subnet, so that 10.0.0.1 isn't found in 10.0.0.11. */
	private static final Pattern VALUE = Pattern.compile("(?<address>\\d+(?:[.]\\d+){3})(?:/\\d+)?|\\w[\\w.-]*");

	/** No program accepts this as an address. */
	private static final String GAP = "ADDRESS_MISSING";

	private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(?:[.]\\d{1,3}){3}");

	public Marks {
		typed = Set.copyOf(typed);
		examples = Set.copyOf(examples);
	}

	/**
	 * The names and addresses in a field. A plain number is left out, because it would
	 * match unrelated settings.
	 */
	public static Stream<String> valuesIn(String field) {
		return VALUE.matcher(field)
			.results()
			.flatMap((value) -> Stream.of(value.group(), value.group().split("/")[0]))
			.filter((value) -> !value.chars().allMatch(Character::isDigit));
	}

	/** Hides the addresses that we invented, because they could be other machines'. */
	public String withGaps(String text) {
		return this.examples.isEmpty() ? text : ADDRESS.matcher(text)
			.replaceAll((address) -> this.examples.contains(address.group()) ? "<" + GAP + ">" : address.group());
	}

	/** Hides the stand-ins that an error names. */
	public Message withGaps(Message error) {
		return MessageArguments.replace(error, (one) -> (one instanceof Number) ? one : withGaps(one.toString()));
	}

	/** Splits a token around the marked values. */
	List<Lines.Token> split(Lines.Token token) {
		List<Lines.Token> parts = new ArrayList<>();
		Matcher value = VALUE.matcher(token.text());
		int end = 0;
		while (value.find()) {
			// A file can write an address with a prefix that the user didn't type.
			String marked = kind(value.group()).isEmpty() ? Objects.toString(value.group("address"), "")
					: value.group();
			if (!kind(marked).isEmpty()) {
				parts.add(new Lines.Token(token.kind(), token.text().substring(end, value.start())));
				parts.add(new Lines.Token(kind(marked), marked));
				end = value.start() + marked.length();
			}
		}
		parts.add(new Lines.Token(token.kind(), token.text().substring(end)));
		parts.removeIf((part) -> part.text().isEmpty());
		return parts;
	}

	private String kind(String value) {
		if (value.equals(GAP) || this.examples.contains(value)) {
			return "example";
		}
		return this.typed.contains(value) ? "typed" : "";
	}

}
