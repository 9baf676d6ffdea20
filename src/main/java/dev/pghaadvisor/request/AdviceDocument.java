package dev.pghaadvisor.request;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.availability.YearlyDowntime;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Counterfactual;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Remedy;
import dev.pghaadvisor.rules.RuleSource;
import org.jspecify.annotations.Nullable;

/** The recommendation as JSON. Blocked advice has no design and no inventory. */
public record AdviceDocument(@Nullable String design, @Nullable String footprint, @Nullable String entry,
		String rulesVersion, List<RequirementDocument> requirements, List<FindingDocument> findings,
		List<CounterfactualDocument> counterfactuals, List<NoticeDocument> warnings, List<NoticeDocument> blockers,
		List<ForecastDocument> forecast, List<SizeDocument> sizes, List<String> notices,
		@Nullable Map<String, @Nullable Object> inventory) {

	public static AdviceDocument of(Advised advised) {
		Recommendation recommendation = advised.recommendation();
		Advice advice = recommendation.advice();
		Design design = advice.design();
		ClusterPlan plan = recommendation.plan();
		return new AdviceDocument(id(design), (plan != null) ? plan.shape().size() : null,
				(design != null) ? advice.settings().value(ClientAccess.CHOICE).id() : null, advice.rulesVersion(),
				recommendation.requirements()
					.stream()
					.map((one) -> RequirementDocument.of(one, recommendation))
					.toList(),
				advice.findings().stream().map(FindingDocument::of).toList(),
				recommendation.explanation().counterfactuals().stream().map(CounterfactualDocument::of).toList(),
				recommendation.warnings().stream().map((one) -> NoticeDocument.of(one, recommendation)).toList(),
				advice.blockers().stream().map((one) -> NoticeDocument.of(one, recommendation)).toList(),
				recommendation.explanation()
					.designForecasts()
					.stream()
					.flatMap((side) -> side.forecasts()
						.stream()
						.map((one) -> ForecastDocument.of(one, side.assessment())))
					.toList(),
				sizes(recommendation), advised.notices(), (plan != null) ? plan.inventoryMap() : null);
	}

	private static List<SizeDocument> sizes(Recommendation recommendation) {
		ClusterPlan plan = recommendation.plan();
		return (plan == null) ? List.of() : recommendation.explanation()
			.sizeOptions()
			.stream()
			.map((sizeOption) -> SizeDocument.of(sizeOption, sizeOption.shape().nodes().equals(plan.shape().nodes())))
			.toList();
	}

	private static @Nullable String id(@Nullable Design design) {
		return (design != null) ? design.id() : null;
	}

	/**
	 * The verdict on one answer.
	 *
	 * @param status met, missed, not-covered or consequence
	 * @param consequence whether this is a default that the other answers rule out
	 * @param change the smallest change that meets it, or empty
	 * @param fix the answers that this change needs
	 */
	public record RequirementDocument(String question, String status, boolean consequence, String reason, String change,
			Map<String, String> fix) {

		static RequirementDocument of(Requirement requirement, Recommendation recommendation) {
			Optional<Remedy> remedy = recommendation.explanation().remedy(requirement);
			return new RequirementDocument(requirement.question(), requirement.status().id(), !requirement.scored(),
					requirement.reason().english(), remedy.map(Remedy::inYaml).orElse(""),
					remedy.map(Remedy::answers).orElse(Map.of()));
		}

	}

	public record FindingDocument(String rule, String effect, String detail, Map<String, String> answers,
			String because, List<RuleSource> sources) {

		static FindingDocument of(Finding finding) {
			return new FindingDocument(finding.rule(), finding.effect().word(), finding.effect().detail(),
					finding.answers(), finding.because().english(), finding.sources());
		}

	}

	public record NoticeDocument(String rule, String message, String change, String because, List<RuleSource> sources) {

		static NoticeDocument of(Finding finding, Recommendation recommendation) {
			return new NoticeDocument(finding.rule(), finding.message().english(),
					recommendation.explanation().remedy(finding).map(Remedy::inYaml).orElse(finding.change().english()),
					finding.because().english(), finding.sources());
		}

	}

	public record CounterfactualDocument(Map<String, String> change, @Nullable String design) {

		static CounterfactualDocument of(Counterfactual counterfactual) {
			return new CounterfactualDocument(counterfactual.change(), id(counterfactual.design()));
		}

	}

	/**
	 * A cluster size that is compatible with the answers.
	 *
	 * @param expectedSeconds expected write outage after the leader's host fails
	 * @param worstSeconds worst-case write outage after the leader's host fails
	 * @param lossSeconds maximum data loss in a failover, at peak write load
	 * @param minutesPerYear downtime with the default assumptions, including manual
	 * repairs
	 */
	public record SizeDocument(String footprint, String design, boolean recommended, int hosts, int services,
			double expectedSeconds, double worstSeconds, double lossSeconds, String availabilityPercent,
			double minutesPerYear) {

		private static final double TENTHS = 10;

		static SizeDocument of(Assessment size, boolean recommended) {
			Forecast lost = size.outage().lost();
			YearlyDowntime year = size.availability().downtime();
			return new SizeDocument(size.shape().size(), size.shape().design().id(), recommended,
					size.shape().nodes().hosts(), size.shape().services(), lost.expected(), lost.worst(),
					tenths(size.loss().seconds()), year.percent().toString(), tenths(year.exactMinutes()));
		}

		private static double tenths(double number) {
			return Math.round(number * TENTHS) / TENTHS;
		}

	}

	/**
	 * The seconds until new connections can write.
	 *
	 * @param atMost the bound that pages show, which includes pools and queries on
	 * replicas, or null if there is none
	 */
	public record ForecastDocument(String scenario, String design, double best, double expected, double worst,
			boolean unbounded, String evidence, @Nullable Double atMost) {

		static ForecastDocument of(Forecast forecast, Assessment cluster) {
			OptionalDouble bound = cluster.bound(forecast);
			return new ForecastDocument(forecast.scenario().id(), forecast.design().id(), forecast.best(),
					forecast.expected(), forecast.worst(), forecast.unbounded(), forecast.evidence().english(),
					(bound.isEmpty() || forecast.unbounded()) ? null : Double.valueOf(Math.ceil(bound.getAsDouble())));
		}

	}

}
