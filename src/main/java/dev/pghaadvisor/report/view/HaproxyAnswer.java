package dev.pghaadvisor.report.view;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * The answer to "Do I need HAProxy?" for one cluster.
 *
 * @param needed whether the rules want HAProxy. The user's hosts or choice can differ
 * @param effect what HAProxy does or would do for this cluster
 * @param flips the most likely single answers that would reverse it
 * @param unless introduces the flips
 */
public record HaproxyAnswer(boolean needed, Message title, Message effect, List<Flip> flips, Message unless) {

	public HaproxyAnswer {
		flips = List.copyOf(flips);
	}

	/**
	 * @param answers all answers after the change
	 * @param question the question that changes
	 * @param fix the action and its costs, for the first flip
	 */
	public record Flip(Message condition, Map<String, String> answers, @Nullable String question,
			ReportView.@Nullable Fix fix) {

		public String query() {
			return ReportView.query(this.answers);
		}

	}

}
