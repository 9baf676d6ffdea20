package dev.pghaadvisor.report.view;

import java.util.List;

import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * "Simple or full?": a card for each design, starting with the report's own.
 *
 * @param same what is equal in both
 * @param seconds the length of every timeline
 * @param replay the recording, or null if it says little about these designs
 */
public record Comparison(List<Message> same, List<Card> cards, int seconds, @Nullable Replay replay) {

	public Comparison {
		same = List.copyOf(same);
		cards = List.copyOf(cards);
		if (cards.size() != 2) {
			throw new IllegalArgumentException("A comparison needs both designs");
		}
	}

	/**
	 * @param drawing null if the design can't be built, which leaves only the verdict
	 * @param because why it wins, when to choose it, or what rules it out
	 */
	public record Card(Message title, @Nullable Drawing drawing, List<Timeline> timelines, List<Message> gains,
			List<Message> costs, Message verdict, Message because) {
	}

	/**
	 * What a running request meets after one failure.
	 *
	 * @param basis says whether the times are measured or calculated
	 * @param fails whether the wait ends with an error
	 */
	public record Timeline(ClientLane lane, Message basis, boolean fails, Message error, Message writes) {
	}

}
