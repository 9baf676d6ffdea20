package dev.pghaadvisor.text;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonValue;
import gg.jte.Content;
import gg.jte.TemplateOutput;
import org.jspecify.annotations.Nullable;

/**
 * Text that is put into the reader's language when it is shown. Its JSON is its English.
 *
 * @param key the key in {@link Medium#messages()}, or empty for a name or other text of
 * the user's
 * @param arguments names, numbers, other messages, {@link Joined} and {@link Decimal}
 * @param written the English if a rule file or the user wrote it, and otherwise null
 */
public record Message(String key, List<Object> arguments, @Nullable String written) implements Content {

	/** No text. */
	public static final Message NONE = plain("");

	public Message {
		arguments = List.copyOf(arguments);
	}

	public static Message of(String key, Object... arguments) {
		return new Message(key, List.of(arguments), null);
	}

	/** A sentence without arguments, or empty if the key doesn't exist. */
	public static Optional<Message> find(String key) {
		return Optional.ofNullable(Medium.PAGE.messages().getMessage(key, null, null, Locale.ENGLISH))
			.map((found) -> of(key));
	}

	/** Text from a rule file, with the key of its translation. */
	public static Message written(String key, String english) {
		return english.isEmpty() ? NONE : new Message(key, List.of(), english);
	}

	/** Text that is the same in every language, such as a name. */
	public static Message plain(String text) {
		return new Message("", List.of(), text);
	}

	/** Joins messages and names, and leaves out each {@link #NONE}. */
	public static Message joined(String separator, Collection<?> parts) {
		List<?> present = parts.stream().filter((part) -> !NONE.equals(part)).toList();
		if (present.size() == 1 && present.get(0) instanceof Message only) {
			return only;
		}
		return present.isEmpty() ? NONE : of("text", new Joined(separator, present));
	}

	/** Lists at least one name, as in “A”, “B” and “C”. */
	public static Message quoted(List<Message> names) {
		return listed(names.stream().map((name) -> of("offer.quoted", name)).toList());
	}

	/** Lists at least one item, as in A, B and C. */
	public static Message listed(List<Message> items) {
		Message last = items.getLast();
		return (items.size() == 1) ? last : of("effect.both", joined(", ", items.subList(0, items.size() - 1)), last);
	}

	/** Joins whole sentences, and leaves out each {@link #NONE}. */
	public static Message sentences(Message... sentences) {
		return Stream.of(sentences).reduce(NONE, Message::then);
	}

	/** Appends another sentence. Either can be {@link #NONE}. */
	public Message then(Message next) {
		return isEmpty() ? next : next.isEmpty() ? this : of("sentences", this, next);
	}

	/** Returns this sentence if it applies, and otherwise {@link #NONE}. */
	public Message when(boolean applies) {
		return applies ? this : NONE;
	}

	public boolean isEmpty() {
		return "".equals(this.written);
	}

	/** Whether this is the other message, or has it among its sentences. */
	public boolean includes(Message other) {
		return equals(other)
				|| this.arguments.stream().anyMatch((one) -> one instanceof Message part && part.includes(other));
	}

	/**
	 * The text for the API, the command line and the generated files.
	 * @throws org.springframework.context.NoSuchMessageException if a key doesn't exist
	 */
	@JsonValue
	public String english() {
		return Wording.PLAIN.of(this);
	}

	/** Lets the templates of generated files print a message. */
	@Override
	public void writeTo(TemplateOutput output) {
		output.writeContent(english());
	}

	@Override
	public String toString() {
		return english();
	}

}
