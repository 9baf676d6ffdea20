package dev.pghaadvisor.questionnaire;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.MessageArguments;

/**
 * An invalid field. Its JSON has the English of the API.
 *
 * @param reason what is wrong, without a full stop
 * @param expected what to enter instead
 */
@JsonIncludeProperties({ "field", "message", "valid" })
@JsonPropertyOrder({ "field", "message", "valid" })
public record InputError(String field, Message reason, List<Message> expected) {

	/** An error that no page shows. */
	public InputError(String field, String message, List<String> valid) {
		this(field, Message.plain(message), valid.stream().map(Message::plain).toList());
	}

	/** An error whose valid values are the same in every language. */
	public static InputError among(String field, Message reason, List<String> names) {
		return new InputError(field, reason, names.stream().map(Message::plain).toList());
	}

	public InputError at(String other) {
		return new InputError(other, this.reason, this.expected);
	}

	@JsonProperty
	public String message() {
		return this.reason.english();
	}

	@JsonProperty
	public List<String> valid() {
		return this.expected.stream().map(Message::english).toList();
	}

	/** The reason for a page, which numbers the hosts from 1. */
	public Message sentence() {
		return Message.of("input.sentence",
				MessageArguments.replace(this.reason, (one) -> (one instanceof HostField host) ? host.inWords() : one));
	}

	public Message choices() {
		return Message.joined(", ", this.expected);
	}

	/** Says what to enter, unless nothing is {@link #expected()}. */
	public Message request() {
		return Message.of("input.enter", choices()).when(!this.expected.isEmpty());
	}

	/** A reason's reference to a field of another host. */
	public record HostField(int index, String id) {

		private Message inWords() {
			return Message.of(switch (this.id) {
				case "name" -> "input.of-host.name";
				case "address" -> "input.of-host.address";
				default -> "input.of-host.other";
			}, this.index + 1, this.id);
		}

		@Override
		public String toString() {
			return "hosts[" + this.index + "]." + this.id;
		}

	}

}
