package dev.pghaadvisor.report.offers;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * A change that a report proposes. Every format shows all of it or nothing.
 *
 * @param gain what gets better, or {@link Message#NONE} if the offer removes the warning
 * above it
 * @param action the button's label, or empty if no answer can make the change
 * @param query all answers after the change
 */
public record Offer(Message gain, List<Message> costs, Message action, String query, Kind kind) {

	public enum Kind {

		/** Changes answers, and keeps a design that the user chose. */
		ANSWERS,

		/** Does the same to remove the risk that it follows. */
		WITHOUT_RISK,

		/** Leads to the other design. */
		DESIGN

	}

	public Offer {
		costs = List.copyOf(costs);
		if (action.isEmpty() && gain.isEmpty()) {
			throw new IllegalArgumentException("An offer needs an action or a gain");
		}
	}

	static Offer of(Message gain, ReportView.Fix fix) {
		return new Offer(gain, fix.givesUp(), fix.words(), fix.query(), Kind.ANSWERS);
	}

	/**
	 * @param meets says which requirements the remedy meets
	 */
	static Offer of(Remedy remedy, ReportView.@Nullable Fix fix, Message meets) {
		return (fix != null) ? of(whole(remedy.words(), meets), fix)
				: new Offer(remedy.words(), remedy.givesUp(), Message.NONE, "", Kind.ANSWERS);
	}

	/**
	 * In JSON, a remedy's words lead up to its answers. Beside a button, they must be
	 * whole sentences.
	 */
	private static Message whole(Message words, Message meets) {
		return switch (words.key()) {
			case "remedy.action", "remedy.avoid" -> meets;
			case "remedy.layout-and-action" ->
				Message.of("offer.not-alone").then(Message.of("remedy.layout", words.arguments().toArray()));
			case "remedy.lower-target" -> Message.of("offer.lower-target");
			case "sentences" ->
				withReason((Message) words.arguments().get(0), (Message) words.arguments().get(1), meets);
			default -> words;
		};
	}

	/** A pointer to other databases replaces the promise of a stricter target. */
	private static Message withReason(Message reason, Message remedy, Message meets) {
		return reason.key().startsWith("remedy.other-database") ? reason.then(Message.of("offer.looser-target"))
				: whole(remedy, meets).then(reason);
	}

	public static Map<String, String> answers(String query) {
		return Stream.of(query.split("&"))
			.map((pair) -> pair.split("="))
			.filter((pair) -> pair.length == 2)
			.collect(Collectors.toMap((pair) -> pair[0], (pair) -> pair[1]));
	}

	/** Introduces the action where it has no button. */
	public Message label() {
		return Message.of((this.kind == Kind.WITHOUT_RISK) ? "offer.without-risk" : "offer.option");
	}

	/**
	 * Returns whether this is only a button for the advice above it, which paper has no
	 * use for.
	 */
	public boolean onlyAButton() {
		return this.gain.isEmpty() && this.costs.isEmpty();
	}

}
