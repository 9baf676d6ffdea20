package dev.pghaadvisor.advice;

import java.util.List;

import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.plan.shape.Shape;

/**
 * Forecasts of one design for some answers.
 *
 * @param shape what would be built
 * @param forecasts of every failure
 * @param measured what the lab recorded of such a cluster, one sentence each; empty if it
 * recorded none
 */
public record DesignForecast(Shape shape, List<Forecast> forecasts, List<String> measured) {

	public DesignForecast {
		forecasts = List.copyOf(forecasts);
		measured = List.copyOf(measured);
	}

}
