package dev.pghaadvisor.review.paste;

import java.util.List;
import java.util.stream.Collectors;

import dev.pghaadvisor.text.Message;

/** Refuses a review. The reason never quotes the input. */
public final class UnreadableInputException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final transient List<Message> reasons;

	private final boolean overLimit;

	public UnreadableInputException(List<Message> reasons, boolean overLimit) {
		super(reasons.stream().map(Message::english).collect(Collectors.joining(" ")));
		this.reasons = List.copyOf(reasons);
		this.overLimit = overLimit;
	}

	public static UnreadableInputException of(String key, Object... arguments) {
		return new UnreadableInputException(List.of(Message.of(key, arguments)), false);
	}

	public static UnreadableInputException tooManyFiles() {
		return new UnreadableInputException(List.of(Message.of("refusal.too-many", Upload.MAX_FILES)), true);
	}

	public static UnreadableInputException tooLarge() {
		return new UnreadableInputException(List.of(Message.of("refusal.too-large")), true);
	}

	public List<Message> reasons() {
		return this.reasons;
	}

	public boolean overLimit() {
		return this.overLimit;
	}

}
