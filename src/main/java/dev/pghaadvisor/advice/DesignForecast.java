package dev.pghaadvisor.advice;

import java.util.List;

import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.plan.shape.Shape;

/**
 * One design's forecasts for a set of answers.
 *
 * @param shape the cluster's shape
 * @param forecasts one forecast per failure scenario
 * @param measured sentences about the lab's measurements, or empty if there are none
 */
public record DesignForecast(Shape shape, List<Forecast> forecasts, List<String> measured) {

	public DesignForecast {
		forecasts = List.copyOf(forecasts);
		measured = List.copyOf(measured);
	}

}
