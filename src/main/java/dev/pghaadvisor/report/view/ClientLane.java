package dev.pghaadvisor.report.view;

import java.util.List;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;

/** One client's timeline in the failure chart, starting at the fault. */
public record ClientLane(Message client, List<Stretch> stretches) {

	public ClientLane {
		stretches = List.copyOf(stretches);
	}

	/**
	 * A period during which the client's state doesn't change, with its position in the
	 * chart.
	 */
	public record Stretch(State state, String x, String width, double seconds) {
	}

	public enum State implements Named {

		WORKS, HANGS, FAILS, READ_ONLY, LOST

	}

}
