package dev.pghaadvisor.advice;

import java.util.List;

import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.forecast.Forecasts;
import dev.pghaadvisor.plan.shape.Shape;

/**
 * One design's forecasts for a set of answers.
 *
 * @param assessment the cluster in that design
 * @param forecasts one forecast per failure scenario
 * @param measured sentences about the lab's measurements, or empty if there are none
 */
public record DesignForecast(Assessment assessment, List<Forecast> forecasts, List<String> measured) {

	public DesignForecast {
		forecasts = List.copyOf(forecasts);
		measured = List.copyOf(measured);
	}

	public Shape shape() {
		return this.assessment.shape();
	}

	/** The forecast behind the outage bound, with the lab's runs. */
	public Forecast leaderFailure() {
		return Forecasts.leaderFailure(this.forecasts);
	}

}
