package dev.pghaadvisor.text;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A sentence that is rendered in the reader's language when it is shown.
 *
 * @param key the key in {@link Messages}, or empty if only the English is known
 * @param arguments strings, numbers and other messages
 */
public record Message(String key, List<Object> arguments, String english) {

	/** No sentence. */
	public static final Message NONE = plain("");

	public Message {
		arguments = List.copyOf(arguments);
	}

	/**
	 * @throws org.springframework.context.NoSuchMessageException if the key doesn't exist
	 */
	public static Message of(String key, Object... arguments) {
		Object[] english = Stream.of(arguments)
			.map((one) -> (one instanceof Message part) ? part.english : one)
			.toArray();
		return new Message(key, List.of(arguments), Messages.SOURCE.getMessage(key, english, Locale.ENGLISH));
	}

	/** A sentence without arguments, or empty if the key doesn't exist. */
	public static Optional<Message> find(String key) {
		return new Message(key, List.of(), "").in(Locale.ENGLISH)
			.map((english) -> new Message(key, List.of(), english));
	}

	/** Lists at least one name, as in “A”, “B” and “C”. */
	public static Message quoted(List<Message> names) {
		Message list = of("offer.quoted", names.get(0));
		for (int next = 1; next < names.size(); next++) {
			list = of((next == names.size() - 1) ? "effect.both" : "offer.listed", list,
					of("offer.quoted", names.get(next)));
		}
		return list;
	}

	/** A sentence without a key. */

	public static Message plain(String english) {
		return new Message("", List.of(), english);
	}

	/** Appends another sentence. Either can be {@link #NONE}. */
	public Message then(Message next) {
		return this.english.isEmpty() ? next : next.english.isEmpty() ? this : of("sentences", this, next);
	}

	/** Renders the sentence, or returns empty if the key doesn't exist. */
	public Optional<String> in(Locale locale) {
		Object[] rendered = this.arguments.stream()
			.map((one) -> (one instanceof Message part) ? part.in(locale).orElse(part.english) : one)
			.toArray();
		return Optional.ofNullable(Messages.SOURCE.getMessage(this.key, rendered, null, locale));
	}

	@Override
	public String toString() {
		return this.english;
	}

	/** Joins whole sentences, and leaves out each {@link #NONE}. */
	public static Message sentences(Message... sentences) {
		return Stream.of(sentences).reduce(NONE, Message::then);
	}

	/** Returns this sentence if it applies, and otherwise {@link #NONE}. */
	public Message when(boolean applies) {
		return applies ? this : NONE;
	}

}
