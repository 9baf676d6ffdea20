package dev.pghaadvisor.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.text.Medium;
import dev.pghaadvisor.text.Message;

/** Lets a test name a sentence by its key and arguments, so that it can be reworded. */
public final class Sentences {

	/** An argument whose value the test leaves open. */
	public static final String ANY = "\uE000";

	private static final List<String> SOURCES = List.of("rules", "src/main/java", "src/main/jte",
			"src/main/resources/messages", "src/main/resources/templates", "src/bundle/templates");

	private static String everyText;

	private Sentences() {
	}

	/**
	 * Returns a key's English. If arguments are missing or {@link #ANY}, returns the part
	 * between them that has most of the given ones, or else the longest.
	 */
	public static String said(String key, Object... given) {
		String pattern = Medium.PLAIN.messages().getMessage(key, null, Locale.ENGLISH);
		if (!pattern.contains("{")) {
			return pattern;
		}
		MessageFormat format = new MessageFormat(pattern, Locale.ENGLISH);
		Object[] arguments = Arrays.copyOf(given, format.getFormatsByArgumentIndex().length);
		for (int place = 0; place < arguments.length; place++) {
			if (arguments[place] == null || ANY.equals(arguments[place])) {
				arguments[place] = ANY;
				format.setFormatByArgumentIndex(place, null);
			}
		}
		Comparator<String> byArguments = Comparator
			.comparingLong((part) -> Stream.of(given).map(String::valueOf).filter(part::contains).count());
		return Stream.of(format.format(arguments).split(ANY))
			.max(byArguments.thenComparingInt(String::length))
			.orElseThrow();
	}

	public static List<String> english(List<Message> messages) {
		return messages.stream().map(Message::english).toList();
	}

	/**
	 * Returns a phrase that a test forbids. Fails if the product can't say it any more,
	 * because such a test couldn't fail.
	 */
	public static synchronized String existing(String phrase) {
		if (everyText == null) {
			everyText = SOURCES.stream().map(Path::of).map(Sentences::textBelow).collect(Collectors.joining());
		}
		if (!everyText.contains(phrase)) {
			throw new AssertionError("No text contains “" + phrase + "” any more. Forbid its successor, or nothing.");
		}
		return phrase;
	}

	private static String textBelow(Path folder) {
		StringBuilder text = new StringBuilder();
		try (Stream<Path> files = Files.walk(folder)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				Files.readAllLines(file)
					.stream()
					.filter((line) -> !line.matches("\\s*(//|/?[*]|# ).*"))
					.forEach((line) -> text.append(line.replace("''", "'").replace("\\u00a0", " ").replace("`", ""))
						.append('\n'));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return text.toString();
	}

}
