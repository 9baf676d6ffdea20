package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.evidence.MeasuredOutage;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.text.Message;

/**
 * One design's forecasts for a set of answers.
 *
 * @param assessment the cluster in that design
 * @param forecasts one forecast per failure scenario
 * @param measured sentences about the lab's measurements, or empty if there are none
 * @param tested the range of each outage that the lab measured
 */
public record DesignForecast(Assessment assessment, List<Forecast> forecasts, List<Message> measured,
		Map<Scenario, MeasuredOutage> tested) {

	public DesignForecast {
		forecasts = List.copyOf(forecasts);
		measured = List.copyOf(measured);
		tested = Map.copyOf(tested);
	}

	public Shape shape() {
		return this.assessment.shape();
	}

	public Optional<Forecast> of(Scenario scenario) {
		return this.forecasts.stream().filter((one) -> one.scenario() == scenario).findFirst();
	}

	public Optional<MeasuredOutage> tested(Scenario scenario) {
		return Optional.ofNullable(this.tested.get(scenario));
	}

	/** The forecast behind the outage bound, with the lab's runs. */
	public Forecast leaderFailure() {
		return Forecasts.leaderFailure(this.forecasts);
	}

}
