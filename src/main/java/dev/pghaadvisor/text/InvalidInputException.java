package dev.pghaadvisor.text;

/** Refuses input, with a reason that a page can show in the reader's language. */
public class InvalidInputException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	private final transient Message reason;

	public InvalidInputException(Message reason) {
		this.reason = reason;
	}

	/** A library's exception only has its English text. */
	public static Message reasonOf(IllegalArgumentException ex) {
		return (ex instanceof InvalidInputException invalid) ? invalid.reason
				: Message.plain(String.valueOf(ex.getMessage()));
	}

	@Override
	public String getMessage() {
		return this.reason.english();
	}

}
