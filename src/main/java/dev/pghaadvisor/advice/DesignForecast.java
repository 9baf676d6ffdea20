package dev.pghaadvisor.advice;

import java.util.List;

import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.plan.shape.Shape;

/**
 * Forecasts of one design for some answers.
 *
 * @param shape the cluster's shape
 * @param forecasts of every failure
 * @param measured sentences about the lab's measurements; empty if there are none
 */
public record DesignForecast(Shape shape, List<Forecast> forecasts, List<String> measured) {

	public DesignForecast {
		forecasts = List.copyOf(forecasts);
		measured = List.copyOf(measured);
	}

}
