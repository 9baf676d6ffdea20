package dev.pghaadvisor.web.input;

import dev.pghaadvisor.text.Message;

/**
 * A form input. The error message is empty if the value is valid.
 *
 * @param lines whether the input has one entry per line
 * @param sample an example for a required field, or the default of any other
 */
public record FormField(String name, String id, Message label, Message hint, String value, Message error, boolean lines,
		String sample, boolean required) {

	public FormField(String name, String id, Message label, Message hint, String value, Message error) {
		this(name, id, label, hint, value, error, false, "", false);
	}

	/** The label after the name of its host or event, where English has no capitals. */
	public Message labelInSentence() {
		return Message.find(this.label.key() + ".in-sentence").orElse(this.label);
	}

}
