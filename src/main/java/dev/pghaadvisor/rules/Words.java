package dev.pghaadvisor.rules;

import dev.pghaadvisor.text.Message;

/**
 * The sentences of a finding that comes from code, with their keys.
 *
 * @param change what to do, or {@link Message#NONE}
 */
public record Words(Message message, Message change, Message because) {

	public Words {
		if (message.isEmpty() || because.isEmpty()) {
			throw new IllegalArgumentException("A finding needs a message and a reason");
		}
	}

	/** Reads the keys {@code KEY}, {@code KEY.change} and {@code KEY.because}. */
	public static Words of(String key) {
		return new Words(Message.of(key), Message.of(key + ".change"), Message.of(key + ".because"));
	}

}
