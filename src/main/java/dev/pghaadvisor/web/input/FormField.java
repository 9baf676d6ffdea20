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
		return switch (this.label.key()) {
			case "field.name" -> Message.of("field.name.in-sentence");
			case "field.address" -> Message.of("field.address.in-sentence");
			case "field.ssh-address" -> Message.of("field.ssh-address.in-sentence");
			case "field.ssh-port" -> Message.of("field.ssh-port.in-sentence");
			case "field.ssh-user" -> Message.of("field.ssh-user.in-sentence");
			case "field.host-interface" -> Message.of("field.host-interface.in-sentence");
			case "field.site" -> Message.of("field.site.in-sentence");
			case "field.host-roles" -> Message.of("field.host-roles.in-sentence");
			case "assumption.per-year" -> Message.of("assumption.per-year.in-sentence");
			case "assumption.minutes" -> Message.of("assumption.minutes.in-sentence");
			default -> this.label;
		};
	}

}
