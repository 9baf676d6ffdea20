package dev.pghaadvisor.advice.fit;

import java.util.Comparator;
import java.util.List;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.requirement.ExistingCluster;
import dev.pghaadvisor.forecast.requirement.ExistingCluster.Trait;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.AnswerSource;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a reviewed cluster meets the needs that the user gives in the wizard.
 *
 * @param requirements the missed ones first
 * @param sizes the cluster's size, and the size that the answers need if that is smaller
 */
public record Fit(Outcome outcome, List<Requirement> requirements, List<Message> sizes) {

	public enum Outcome implements Named {

		FITS, MORE, LACKS, UNKNOWN,

		/** The user has stated no need yet. */
		OPEN

	}

	/**
	 * @param code the reviewed facts from a link, see {@link FactsCode}
	 * @return null if there was no review
	 */
	public static @Nullable Fit of(@Nullable String code, Recommendation recommendation) {
		return (code == null || code.isBlank()) ? null
				: FactsCode.read(code)
					.map((cluster) -> of(cluster, recommendation))
					.orElse(new Fit(Outcome.UNKNOWN, List.of(), List.of(Message.of("fit.no-facts"))));
	}

	private static Fit of(ExistingCluster cluster, Recommendation recommendation) {
		Answers answers = recommendation.advice().answers();
		List<Requirement> all = cluster.requirements(answers)
			.stream()
			.filter((one) -> isStated(one.question(), answers)
					|| (one.question().equals("pooler") && isStated("routing", answers)))
			.sorted(Comparator.comparing(Requirement::met).thenComparing((one) -> !one.missed()))
			.toList();
		if (all.isEmpty()) {
			return new Fit(Outcome.OPEN, all, List.of());
		}
		Topology own = cluster.facts().shape().nodes();
		ClusterPlan plan = recommendation.plan();
		// A smaller design only counts if it meets the requirements itself.
		Topology needed = (plan != null && recommendation.missed() == 0) ? plan.shape().nodes() : own;
		boolean more = cluster.has(Trait.FAILS_OVER) && (needed.hosts() < own.hosts()
				|| (needed.hosts() == own.hosts() && needed.design() == Design.SIMPLE && own.design() == Design.FULL));
		Outcome outcome = all.stream().anyMatch(Requirement::missed) ? Outcome.LACKS
				: !cluster.has(Trait.FAILS_OVER) ? Outcome.UNKNOWN : more ? Outcome.MORE : Outcome.FITS;
		return new Fit(outcome, all, more ? List.of(size("fit.has", own), size("fit.needs", needed)) : List.of());
	}

	/**
	 * The wizard's defaults and suggestions are for a new cluster, and aren't the user's
	 * needs.
	 */
	private static boolean isStated(String question, Answers answers) {
		return answers.isAsked(question) && answers.answer(question).source() != AnswerSource.ASSUMED;
	}

	private static Message size(String key, Topology nodes) {
		return Message.of(key, nodes.hosts(), (nodes.design() == Design.FULL) ? 1 : 0);
	}

	public Message headline() {
		return Message.of("fit." + this.outcome.id(), this.requirements.stream().filter(Requirement::missed).count());
	}

	/** The headline for the wizard's narrow bar. */
	public Message title() {
		return Message.of("fit.title." + this.outcome.id());
	}

	public Message label(Requirement requirement) {
		return Message.of("fit.status." + requirement.status().id(),
				Message.of("requirement." + requirement.question()));
	}

}
