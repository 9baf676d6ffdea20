package dev.pghaadvisor.report;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Remedy;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.OutageBound;
import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Messages;
import org.jspecify.annotations.Nullable;

/**
 * What a report opens with: whether the cluster meets each requirement, and what to
 * order.
 *
 * @param migration the conditions for moving an existing database in, if there is one
 * @param gains what the cluster buys over one server. Before schema 12, what the simple
 * design saves
 * @param other the other design, or null if the answers or the hosts rule it out
 * @param sizing the order's total and the size that it is for (since schema 12)
 * @param fewerHosts a smaller cluster with the same verdicts (since schema 12)
 * @param splitBrain what keeps two hosts from accepting writes (since schema 12)
 * @param haproxy whether the cluster needs HAProxy (since schema 12)
 */
public record Decision(List<Verdict> requirements, List<Order> order, List<Message> migration, List<Message> gains,
		@Nullable OtherDesign other, List<Message> sizing, @Nullable FewerHosts fewerHosts, List<Message> splitBrain,
		@Nullable HaproxyAnswer haproxy) {

	/** Blocked advice and reports before schema 10 have no verdicts. */
	static final Decision NONE = new Decision(List.of(), List.of(), List.of(), List.of(), null, List.of(), null,
			List.of(), null);

	public Decision {
		requirements = List.copyOf(requirements);
		order = List.copyOf(order);
		migration = List.copyOf(migration);
		gains = List.copyOf(gains);
		sizing = ReportView.orEmpty(sizing);
		splitBrain = ReportView.orEmpty(splitBrain);
	}

	/** A smaller size, and the answers that lead to it. */
	public record FewerHosts(Remedy remedy, ReportView.@Nullable Fix fix) {

		public String line() {
			return this.remedy.words() + " For the smaller size, answer " + InYaml.pairs(this.remedy.answers()) + "."
					+ Remedy.inReturn(this.remedy.givesUp());
		}

	}

	/**
	 * A requirement's verdict.
	 *
	 * @param status met, missed or not-covered
	 * @param fix the answers that the remedy leads up to
	 */
	public record Verdict(String question, Message title, String status, Message reason, @Nullable Remedy remedy,
			ReportView.@Nullable Fix fix) {

		public boolean met() {
			return this.status.equals(Requirement.Status.MET.id());
		}

		public Message label() {
			return Message.of("status." + this.status);
		}

		/** The verdict as one line of a file or a terminal. */
		public String line() {
			return "%s, %s: %s%s".formatted(this.title, this.status.replace('-', ' '), this.reason,
					(this.remedy != null) ? " " + this.remedy.inYaml() : "");
		}

	}

	/** A link to the same answers with the other design. */
	public record OtherDesign(Message words, String query) {
	}

	static Decision of(Recommendation recommendation) {
		Assessment cluster = recommendation.assessment();
		if (cluster == null) {
			return NONE;
		}

		ClusterPlan plan = cluster.plan();
		Shape shape = plan.shape();
		Optional<Assessment> other = recommendation.explanation().otherDesign();
		return new Decision(recommendation.requirements().stream().map((one) -> verdict(one, recommendation)).toList(),
				Order.of(plan), Steps.importConditions(plan), overOneServer(cluster),
				(other.isPresent() && !recommendation.hasLayoutNotice() && plan.advice().allows(shape.design().other()))
						? other(recommendation, shape.design().other()) : null,
				Order.sizing(plan),
				recommendation.explanation()
					.fewerHosts()
					.map((remedy) -> new FewerHosts(remedy, fix(remedy, recommendation)))
					.orElse(null),
				SplitBrain.of(plan), HaproxyAnswer.of(recommendation, cluster, other));
	}

	/** One server is down for as long as the availability estimate assumes. */
	private static List<Message> overOneServer(Assessment cluster) {
		OutageBound outage = cluster.outage();
		return (cluster.shape().single() || outage.unbounded()) ? List.of()
				: List.of(Message.of("decision.over-a-server", outage.typical(), cluster.shape().nodes().databases(),
						cluster.repairHours()));
	}

	private static OtherDesign other(Recommendation recommendation, Design design) {
		Map<String, String> query = new HashMap<>(recommendation.given());
		query.put(Built.DESIGN, design.id());
		return new OtherDesign(Message.of("decision.take-" + design.id()), ReportView.query(query));
	}

	private static Verdict verdict(Requirement requirement, Recommendation recommendation) {
		Optional<Remedy> remedy = recommendation.explanation().remedy(requirement);
		return new Verdict(requirement.question(), Message.of("requirement." + requirement.question()),
				requirement.status().id(), requirement.reason(), remedy.orElse(null),
				remedy.map((one) -> fix(one, recommendation)).orElse(null));
	}

	private static ReportView.@Nullable Fix fix(Remedy remedy, Recommendation recommendation) {
		return ReportViews.fix(remedy.answers(), recommendation.advice(), remedy.givesUp());
	}

	/** Such as "Meets 6 of 7 requirements". */
	public String score() {
		return Messages.text("decision.score", this.requirements.size() - unmet().size(), this.requirements.size());
	}

	public List<Verdict> unmet() {
		return this.requirements.stream().filter((one) -> !one.met()).toList();
	}

	/**
	 * Returns whether a requirement is met, or null if it wasn't asked for or isn't
	 * covered.
	 */
	@Nullable Boolean kept(String question) {
		return this.requirements.stream()
			.filter((one) -> one.question().equals(question)
					&& !one.status().equals(Requirement.Status.NOT_COVERED.id()))
			.map(Verdict::met)
			.findFirst()
			.orElse(null);
	}

}
