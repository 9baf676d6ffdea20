package dev.pghaadvisor.rules;

import java.util.Map;

import dev.pghaadvisor.text.Message;

/** A predefined set of answers to start from. */
public record Preset(String id, String title, String description, Map<String, String> answers) {

	public Message heading() {
		return Message.written("preset." + this.id + ".title", this.title);
	}

	public Message purpose() {
		return Message.written("preset." + this.id + ".description", this.description);
	}

}
