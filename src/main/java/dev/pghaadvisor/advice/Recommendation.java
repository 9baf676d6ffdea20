package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.forecast.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Counterfactual;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Finding;
import org.jspecify.annotations.Nullable;

/**
 * The complete result for one set of answers and one inventory.
 *
 * @param advice the result of the rules
 * @param counterfactuals the smallest changes to the answers that would alter the advice
 * @param plan the cluster, or null if the advice is blocked
 * @param designForecasts the forecasts for each configured design (recommended design
 * first), or empty if the advice is blocked
 * @param sizeOptions every size that the answers allow (smallest first), or empty if the
 * advice is blocked
 * @param warnings warnings from the rules and the forecast
 * @param requirements the verdict on each requirement, or empty if the advice is blocked
 * @param remedies finds the smallest change that meets a requirement. It plans other
 * clusters, so it runs on demand
 */
public record Recommendation(Advice advice, List<Counterfactual> counterfactuals, @Nullable ClusterPlan plan,
		List<DesignForecast> designForecasts, List<SizeOption> sizeOptions, List<Finding> warnings,
		List<Requirement> requirements, Function<Requirement, Optional<Remedy>> remedies) {

	public Recommendation {
		counterfactuals = List.copyOf(counterfactuals);
		designForecasts = List.copyOf(designForecasts);
		sizeOptions = List.copyOf(sizeOptions);
		warnings = List.copyOf(warnings);
		requirements = List.copyOf(requirements);
	}

	public boolean hasBundle() {
		return this.plan != null;
	}

	/** Returns the reasons why no files can be generated, one sentence each. */
	public List<String> missing() {
		return (this.plan != null) ? List.of()
				: List.of("No design fits these answers. The report explains what to change.");
	}

	/**
	 * Returns whether a running cluster keeps a layout that the current rules wouldn't
	 * choose.
	 */
	public boolean keepsRunning() {
		return this.warnings.stream().anyMatch((finding) -> finding.rule().equals(Sizing.RUNNING));
	}

	/**
	 * Returns whether the design is the one that an earlier release chose for this
	 * request.
	 */
	public boolean keepsEarlierDesign() {
		return this.warnings.stream().anyMatch((finding) -> finding.rule().equals(ChosenDesign.KEPT));
	}

	/**
	 * Returns whether the first warning says that the hosts or the user's choice overrode
	 * the rules.
	 */
	public boolean hasLayoutNotice() {
		return !this.warnings.isEmpty()
				&& this.warnings.get(0).rule().matches("(running-cluster|roles-decide|hosts-decide|design)-.*");
	}

	/** Counts the missed targets. */
	public long missed() {
		return this.requirements.stream().filter(Requirement::missed).count();
	}

	/** The answers that differ from the defaults, including "not sure". */
	public Map<String, String> given() {
		return this.advice.answers().given();
	}

	/** The answers to store, with derived answers spelled out. */
	public Map<String, String> settled() {
		return this.advice.answers().settled();
	}

	/** The inventory and layout in the API's format, or null if no design fits. */
	public @Nullable Map<String, Object> inventory() {
		return (this.plan != null) ? this.plan.record() : null;
	}

	/** Returns the forecast for a design, if available. */
	public Optional<DesignForecast> designForecast(Design design) {
		return this.designForecasts.stream()
			.filter((designForecast) -> designForecast.shape().design() == design)
			.findFirst();
	}

	/** Returns the forecasts for both designs, starting with the recommended one. */
	public List<Forecast> forecasts() {
		return this.designForecasts.stream().flatMap((designForecast) -> designForecast.forecasts().stream()).toList();
	}

	/** A summary to show beside a question. */
	public Summary summary() {
		return Summary.of(this);
	}

	/** Explains why no design fits and what to change. */
	public String blockedBecause() {
		return String.join(" ",
				this.advice.blockers().stream().map((blocker) -> blocker.message() + " " + blocker.change()).toList());
	}

	/**
	 * The smallest change of answers that a design fits, or empty if one already does.
	 */
	public Map<String, String> unblocking() {
		return this.counterfactuals.stream()
			.filter((one) -> this.plan == null && one.design() != null)
			.map(Counterfactual::change)
			.findFirst()
			.orElse(Map.of());
	}

}
