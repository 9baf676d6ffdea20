package dev.pghaadvisor.report.view;

import java.util.List;

import dev.pghaadvisor.text.Message;

/**
 * "When something fails": what the cluster repairs by itself, and what needs a person.
 *
 * @param basis on what the first table's times were measured
 * @param notes the limits that have no row
 */
public record Recovery(List<Automatic> automatic, Message basis, List<Manual> manual, List<Message> notes) {

	public Recovery {
		automatic = List.copyOf(automatic);
		manual = List.copyOf(manual);
		notes = List.copyOf(notes);
	}

	/**
	 * @param id the row's anchor, which is the scenario's id if it has a forecast
	 */
	public record Automatic(String id, Message failure, Message usually, Message atMost) {
	}

	/**
	 * @param waits how long the repair waits for someone, or {@link Message#NONE}
	 */
	public record Manual(Message failure, Message takes, Message waits, Message lost, Message helps) {
	}

}
