package dev.pghaadvisor.text;

import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Puts messages into one language.
 *
 * @param translated whether a rule file's text is the one that its key translates
 */
public record Wording(Medium medium, Locale locale, Predicate<Message> translated) {

	/** English for the API, the command line and the generated files. */
	static final Wording PLAIN = new Wording(Medium.PLAIN, Locale.ENGLISH, (written) -> false);

	/** Words a message or an argument. Any other value is printed as it is. */
	public String of(Object value) {
		return worded(value).toString();
	}

	/** Leaves numbers and dates to the formats in the message's pattern. */
	private Object worded(Object value) {
		return switch (value) {
			case Message message -> worded(message);
			case Marked marked -> new Wording(Medium.MARKED_PAGE, this.locale, this.translated).of(marked.sentence());
			case Joined joined -> joined.parts().stream().map(this::of).collect(Collectors.joining(joined.separator()));
			case Decimal decimal -> decimal.in(this.locale);
			default -> value;
		};
	}

	private String worded(Message message) {
		String written = message.written();
		if (written != null && !this.translated.test(message)) {
			return message.key().isEmpty() ? written : this.medium.adapt(written);
		}
		Object[] arguments = message.arguments().stream().map(this::worded).toArray();
		return this.medium.messages().getMessage(message.key(), arguments, this.locale);
	}

}
