package dev.pghaadvisor.text;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Changes the values in a message before it is worded, so that its wording stays intact.
 */
public final class MessageArguments {

	private MessageArguments() {
	}

	/** Replaces each argument that isn't a message, also within the nested messages. */
	public static Message replace(Message message, UnaryOperator<Object> replacement) {
		return new Message(message.key(), replace(message.arguments(), replacement), message.written());
	}

	private static List<Object> replace(List<?> arguments, UnaryOperator<Object> replacement) {
		return arguments.stream().<Object>map((argument) -> {
			if (argument instanceof Joined joined) {
				return new Joined(joined.separator(), replace(joined.parts(), replacement));
			}
			return (argument instanceof Message nested) ? replace(nested, replacement) : replacement.apply(argument);
		}).toList();
	}

}
