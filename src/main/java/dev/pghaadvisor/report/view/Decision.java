package dev.pghaadvisor.report.view;

import java.util.List;

import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * What a report opens with: whether the cluster meets each requirement, and what to
 * order.
 *
 * @param requirements the verdicts on the needs that the user stated
 * @param migration the conditions for moving an existing database in, if there is one
 * @param other the other design, or null if the answers or the hosts rule it out
 * @param sizing the size that the order is for, and where its machines go
 * @param splitBrain what keeps two hosts from accepting writes
 * @param layers the offer of own hosts for etcd and HAProxy
 * @param limits what the details add to {@link Recovery}
 */
public record Decision(List<Verdict> requirements, List<Order> order, List<Message> migration,
		@Nullable OtherDesign other, List<Message> sizing, List<Message> splitBrain, @Nullable Layers layers,
		List<Message> limits) {

	/** Blocked advice has no verdicts. */
	public static final Decision NONE = new Decision(List.of(), List.of(), List.of(), null, List.of(), List.of(), null,
			List.of());

	public Decision {
		requirements = List.copyOf(requirements);
		order = List.copyOf(order);
		migration = List.copyOf(migration);
		sizing = List.copyOf(sizing);
		splitBrain = List.copyOf(splitBrain);
		limits = List.copyOf(limits);
	}

	/** What separate layers gain, and the answers that lead to them. */
	public record Layers(Remedy remedy, ReportView.Fix fix) {
	}

	/**
	 * A requirement's verdict.
	 *
	 * @param status met, missed or not-covered
	 * @param fix the answers that the remedy leads up to
	 * @param need the answer that asks for it
	 */
	public record Verdict(String question, Message title, String status, Message reason, @Nullable Remedy remedy,
			ReportView.@Nullable Fix fix, Said need) {

		public boolean met() {
			return this.status.equals("met");
		}

		public Message label() {
			return Message.of((met() && this.question.equals("availability")) ? "status.within-estimate"
					: "status." + this.status);
		}

	}

	/**
	 * A link to the same answers with the other design.
	 *
	 * @param givesUp what gets worse with it
	 * @param meets the questions of the unmet requirements that it meets
	 */
	public record OtherDesign(Message words, String query, List<Message> givesUp, List<String> meets) {

		public OtherDesign {
			givesUp = List.copyOf(givesUp);
			meets = List.copyOf(meets);
		}

	}

	public List<Verdict> unmet() {
		return this.requirements.stream().filter((one) -> !one.met()).toList();
	}

	/**
	 * Returns whether a requirement is met, or null if it wasn't asked for or isn't
	 * covered.
	 */
	public @Nullable Boolean kept(String question) {
		return this.requirements.stream()
			.filter((one) -> one.question().equals(question) && !one.status().equals("not-covered"))
			.map(Verdict::met)
			.findFirst()
			.orElse(null);
	}

}
