package dev.pghaadvisor.report.verdict;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.report.failures.Recoveries;
import dev.pghaadvisor.report.failures.SplitBrain;
import dev.pghaadvisor.report.machines.Orders;
import dev.pghaadvisor.report.offers.AnswerWords;
import dev.pghaadvisor.report.offers.Notices;
import dev.pghaadvisor.report.view.Decision;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** Words each requirement's verdict, and gathers what a reader decides on. */
public final class Decisions {

	private Decisions() {
	}

	public static Decision of(Recommendation recommendation) {
		Assessment cluster = recommendation.assessment();
		if (cluster == null) {
			return Decision.NONE;
		}
		ClusterPlan plan = cluster.plan();
		Design other = plan.shape().design().other();
		boolean choice = recommendation.explanation().otherDesign().isPresent() && !recommendation.hasLayoutNotice()
				&& plan.advice().allows(other);
		return new Decision(verdicts(recommendation), Orders.of(plan), Steps.importConditions(plan),
				choice ? other(recommendation, other) : null, Orders.sizing(plan), SplitBrain.of(plan),
				layers(recommendation), Recoveries.limits(cluster));
	}

	private static Decision.@Nullable Layers layers(Recommendation recommendation) {
		return recommendation.explanation()
			.separateLayers()
			.flatMap((remedy) -> Optional.ofNullable(Notices.fix(remedy.answers(), recommendation))
				.map((fix) -> new Decision.Layers(remedy, fix)))
			.orElse(null);
	}

	private static Decision.OtherDesign other(Recommendation recommendation, Design design) {
		Map<String, String> query = new HashMap<>(recommendation.given());
		query.put(Built.DESIGN, design.id());
		return new Decision.OtherDesign(Message.of("decision.take-" + design.id()), ReportView.query(query),
				recommendation.explanation().costsOf(design),
				recommendation.explanation()
					.onlyMetBy(design)
					.stream()
					.filter(recommendation.advice().answers()::isAsked)
					.toList());
	}

	private static List<Decision.Verdict> verdicts(Recommendation recommendation) {
		List<Decision.Verdict> verdicts = new ArrayList<>();
		for (Requirement one : recommendation.evaluation().statedRequirements()) {
			Remedy remedy = recommendation.explanation().remedy(one).orElse(null);
			verdicts.add(new Decision.Verdict(one.question(), Message.of("requirement." + one.question()),
					one.status().id(), one.reason(), remedy,
					(remedy != null) ? Notices.fix(remedy.answers(), recommendation) : null,
					AnswerWords.said(recommendation.advice().answers().statedOrChosen(one.question()))));
		}
		return verdicts;
	}

}
