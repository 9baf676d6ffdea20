package dev.pghaadvisor.report.verdict;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.outage.OutageBound;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.report.failures.Recoveries;
import dev.pghaadvisor.report.failures.SplitBrain;
import dev.pghaadvisor.report.machines.Orders;
import dev.pghaadvisor.report.offers.AnswerWords;
import dev.pghaadvisor.report.offers.Notices;
import dev.pghaadvisor.report.reasons.Contrasts;
import dev.pghaadvisor.report.view.Decision;
import dev.pghaadvisor.report.view.Opening;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.report.view.Said;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** Words each requirement's verdict, and gathers what a reader decides on. */
public final class Decisions {

	/** The reasons for these requirements only quote a limit that the user has set. */
	private static final Set<String> LIMITS = Set.of("availability", "rto", "rpo");

	private Decisions() {
	}

	public static Decision of(Recommendation recommendation, @Nullable Opening opening) {
		Assessment cluster = recommendation.assessment();
		if (cluster == null || opening == null) {
			return Decision.NONE;
		}

		ClusterPlan plan = cluster.plan();
		Shape shape = plan.shape();
		Optional<Assessment> other = recommendation.explanation().otherDesign();
		return new Decision(verdicts(recommendation), Orders.of(plan), Steps.importConditions(plan),
				overOneServer(cluster),
				(other.isPresent() && !recommendation.hasLayoutNotice() && plan.advice().allows(shape.design().other()))
						? other(recommendation, shape.design().other()) : null,
				Orders.sizing(plan), SplitBrain.of(plan), HaproxyAnswers.of(recommendation, shape, opening),
				recommendation.explanation()
					.separateLayers()
					.map((remedy) -> new Decision.Layers(remedy, fix(remedy, recommendation)))
					.orElse(null),
				Recoveries.limits(cluster));
	}

	/** One server is down for as long as the availability estimate assumes. */
	private static List<Message> overOneServer(Assessment cluster) {
		OutageBound outage = cluster.outage();
		return (cluster.shape().single() || outage.unbounded()) ? List.of()
				: List.of(Message.of("decision.over-a-single-server", outage.typical(), cluster.repairHours()));
	}

	private static Decision.OtherDesign other(Recommendation recommendation, Design design) {
		Map<String, String> query = new HashMap<>(recommendation.given());
		query.put(Built.DESIGN, design.id());
		// Beside a miss, its remedy matters more than a design that misses it too.
		boolean misses = recommendation.requirements().stream().anyMatch((one) -> one.missed() || !one.scored());
		boolean asGood = !misses && recommendation.explanation().isAsGood(design);
		String key = recommendation.requirements().stream().allMatch(Requirement::met) ? "decision.both-meet"
				: "decision.both-meet-the-same";
		List<Integer> machines = Contrasts.machines(recommendation);
		Message saves = (machines.get(1) < machines.get(0))
				? Message.of("offer.saves-machines", machines.get(1), machines.get(0)) : Message.NONE;
		return new Decision.OtherDesign(Message.of("decision.take-" + design.id()), ReportView.query(query),
				asGood ? Message.of(key) : null, recommendation.explanation().costsOf(design),
				recommendation.explanation().onlyMetBy(design), saves);
	}

	private static List<Decision.Verdict> verdicts(Recommendation recommendation) {
		List<Decision.Verdict> verdicts = new ArrayList<>();
		for (Requirement one : recommendation.requirements()) {
			Optional<Remedy> remedy = recommendation.explanation().remedy(one);
			Requirement.Status ifStated = recommendation.evaluation().statusIfStated(one);
			Said need = AnswerWords.said(recommendation.advice().answers().statedOrChosen(one.question()));
			boolean missesDefault = !one.scored() && ifStated == Requirement.Status.MISSED
					&& LIMITS.contains(one.question());
			Message reason = one.reason()
				.then(missesDefault ? Message.of("verdict.assumed", need.words()) : Message.NONE);
			verdicts.add(
					new Decision.Verdict(one.question(), Message.of("requirement." + one.question()), one.status().id(),
							reason, remedy.orElse(null), remedy.map((way) -> fix(way, recommendation)).orElse(null),
							need, !one.scored(), Message.of("status." + ifStated.id())));
		}
		return verdicts;
	}

	private static ReportView.@Nullable Fix fix(Remedy remedy, Recommendation recommendation) {
		return Notices.fix(remedy.answers(), recommendation.advice(), remedy.givesUp());
	}

}
