package dev.pghaadvisor.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Remedy;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.OutageBound;
import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.OtherSite;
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
 * @param fewerHosts a smaller cluster with the same verdicts (schemas 12 to 14)
 * @param splitBrain what keeps two hosts from accepting writes (since schema 12)
 * @param haproxy whether the cluster needs HAProxy (since schema 12)
 * @param layers the offer of own hosts for etcd and HAProxy (since schema 15)
 * @param limits the failures that the cluster doesn't handle by itself (since schema 16)
 */
public record Decision(List<Verdict> requirements, List<Order> order, List<Message> migration, List<Message> gains,
		@Nullable OtherDesign other, List<Message> sizing, @Nullable FewerHosts fewerHosts, List<Message> splitBrain,
		@Nullable HaproxyAnswer haproxy, @Nullable Layers layers, List<Message> limits) {

	/** Blocked advice and reports before schema 10 have no verdicts. */
	static final Decision NONE = new Decision(List.of(), List.of(), List.of(), List.of(), null, List.of(), null,
			List.of(), null, null, List.of());

	public Decision {
		requirements = List.copyOf(requirements);
		order = List.copyOf(order);
		migration = List.copyOf(migration);
		gains = List.copyOf(gains);
		sizing = ReportView.orEmpty(sizing);
		splitBrain = ReportView.orEmpty(splitBrain);
		limits = ReportView.orEmpty(limits);
	}

	/** A smaller size, and the answers that lead to it. */
	public record FewerHosts(Remedy remedy, ReportView.@Nullable Fix fix) {

	}

	/** What separate layers gain and cost, and the answers that lead to them. */
	public record Layers(Remedy remedy, ReportView.@Nullable Fix fix) {

		public String line() {
			return Message.of("layers.in-yaml", this.remedy.words(), InYaml.pairs(this.remedy.answers()))
					+ Remedy.inReturn(this.remedy.givesUp());
		}

	}

	/**
	 * A requirement's verdict.
	 *
	 * @param status met, missed, not-covered or consequence
	 * @param fix the answers that the remedy leads up to
	 * @param need the answer that asks for it (since schema 16)
	 * @param consequence whether this is a default that the other answers rule out
	 * @param ifStated the status if the user had stated the answer (since schema 17)
	 */
	public record Verdict(String question, Message title, String status, Message reason, @Nullable Remedy remedy,
			ReportView.@Nullable Fix fix, @Nullable Said need, Boolean consequence, @Nullable String ifStated) {

		public Verdict {
			consequence = Boolean.TRUE.equals(consequence) || status.equals(Requirement.Status.CONSEQUENCE.id());
		}

		private Verdict withReleasedStatus() {
			String released = scored() ? this.status
					: Objects.requireNonNullElse(this.ifStated, Requirement.Status.MISSED.id());
			return new Verdict(this.question, this.title, released, this.reason, this.remedy, this.fix, this.need,
					this.consequence, this.ifStated);
		}

		public boolean met() {
			return this.status.equals(Requirement.Status.MET.id());
		}

		boolean scored() {
			return !this.consequence;
		}

		public Message label() {
			return Message.of("status." + this.status);
		}

		/** The reason and the remedy, for a file or a terminal. */
		public String outcome() {
			return this.reason + ((this.remedy != null) ? " " + this.remedy.inYaml() : "");
		}

		public String line() {
			return "%s, %s: %s".formatted(this.title, this.status.replace('-', ' '), outcome());
		}

	}

	/**
	 * A link to the same answers with the other design.
	 *
	 * @param asGood says that it meets the same requirements, or null if it doesn't
	 * (since schema 16)
	 * @param givesUp what gets worse with it (since schema 16)
	 */
	public record OtherDesign(Message words, String query, @Nullable Message asGood, List<Message> givesUp) {

		public OtherDesign {
			givesUp = ReportView.orEmpty(givesUp);
		}

	}

	static Decision of(Recommendation recommendation, @Nullable Opening opening) {
		Assessment cluster = recommendation.assessment();
		if (cluster == null || opening == null) {
			return NONE;
		}

		ClusterPlan plan = cluster.plan();
		Shape shape = plan.shape();
		Optional<Assessment> other = recommendation.explanation().otherDesign();
		return new Decision(verdicts(recommendation), Order.of(plan), Steps.importConditions(plan),
				overOneServer(cluster),
				(other.isPresent() && !recommendation.hasLayoutNotice() && plan.advice().allows(shape.design().other()))
						? other(recommendation, shape.design().other()) : null,
				Order.sizing(plan), null, SplitBrain.of(plan), HaproxyAnswer.of(recommendation, shape, opening),
				recommendation.explanation()
					.separateLayers()
					.map((remedy) -> new Layers(remedy, fix(remedy, recommendation)))
					.orElse(null),
				limits(cluster));
	}

	private static List<Message> limits(Assessment cluster) {
		boolean single = cluster.shape().single();
		List<String> keys = new ArrayList<>(List.of(single ? "etcd.server" : "etcd"));
		if (!single && !cluster.survival().fatalPairs().isEmpty()) {
			keys.add("two-hosts");
		}
		if (OtherSite.of(cluster.plan()).isEmpty() && !cluster.survival().spansSites()) {
			keys.add("site");
		}
		if (cluster.plan().synchronous().on()) {
			keys.add("slow-link");
		}
		keys.add("connections");
		keys.add("mistake");
		return keys.stream().map((key) -> Message.of("limit." + key)).toList();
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
		// Beside a miss, its remedy matters more than a design that misses it too.
		boolean misses = recommendation.requirements().stream().anyMatch((one) -> one.missed() || !one.scored());
		Optional<List<Message>> costs = misses ? Optional.empty() : recommendation.explanation().switchTo(design);
		String key = recommendation.requirements().stream().allMatch(Requirement::met) ? "decision.both-meet"
				: "decision.both-meet-the-same";
		return new OtherDesign(Message.of("decision.take-" + design.id()), ReportView.query(query),
				costs.isPresent() ? Message.of(key) : null, costs.orElse(List.of()));
	}

	private static List<Verdict> verdicts(Recommendation recommendation) {
		List<Verdict> verdicts = new ArrayList<>();
		for (Requirement one : recommendation.requirements()) {
			Optional<Remedy> remedy = recommendation.explanation()
				.remedy(one)
				// Several consequences of one choice share their way out.
				.filter((way) -> one.scored()
						|| verdicts.stream().noneMatch((earlier) -> way.equals(earlier.remedy())));
			verdicts.add(new Verdict(one.question(), Message.of("requirement." + one.question()), one.status().id(),
					one.reason(), remedy.orElse(null), remedy.map((way) -> fix(way, recommendation)).orElse(null),
					Said.of(recommendation.advice().answers().unadjusted(one.question())), !one.scored(),
					recommendation.evaluation().statusIfStated(one).id()));
		}
		return verdicts;
	}

	private static ReportView.@Nullable Fix fix(Remedy remedy, Recommendation recommendation) {
		return ReportViews.fix(remedy.answers(), recommendation.advice(), remedy.givesUp());
	}

	/** Such as "Meets 6 of 7 requirements". */
	public String score() {
		int met = this.requirements.size() - unmet().size();
		// Schema 16 left a default that was given up out of the count.
		long givenUp = this.requirements.stream().filter((one) -> !one.scored() && one.ifStated() != null).count();
		if (givenUp > 0) {
			return Messages.text("decision.score-with-defaults", met, this.requirements.size(), givenUp);
		}
		return Messages.text("decision.score", met, this.requirements.stream().filter(Verdict::scored).count());
	}

	Decision withReleasedStatuses() {
		return new Decision(this.requirements.stream().map(Verdict::withReleasedStatus).toList(), this.order,
				this.migration, this.gains, this.other, this.sizing, this.fewerHosts, this.splitBrain, this.haproxy,
				this.layers, this.limits);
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
			.filter((one) -> one.question().equals(question) && one.scored()
					&& !one.status().equals(Requirement.Status.NOT_COVERED.id()))
			.map(Verdict::met)
			.findFirst()
			.orElse(null);
	}

}
