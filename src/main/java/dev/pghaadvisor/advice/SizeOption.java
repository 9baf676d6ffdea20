package dev.pghaadvisor.advice;

import java.util.List;

import dev.pghaadvisor.forecast.Availability;
import dev.pghaadvisor.forecast.ClusterFacts;
import dev.pghaadvisor.forecast.DataLoss;
import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.forecast.Forecasts;
import dev.pghaadvisor.forecast.OutageBound;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.settings.Synchronous;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;

/**
 * A cluster size that the answers allow.
 *
 * @param shape the cluster's shape
 * @param synchronous whether commits wait for standbys
 * @param outage the write outage after the leader's host fails
 * @param loss maximum data loss in a failover
 * @param availability yearly availability with the default assumptions
 */
public record SizeOption(Shape shape, Synchronous synchronous, OutageBound outage, DataLoss loss,
		Availability availability) {

	/** Describes the plan on other hosts. */
	static SizeOption of(ClusterPlan plan, Shape shape, Settings settings) {
		List<Forecast> forecasts = Forecasts.deciding(ClusterFacts.of(shape, settings, plan.inventory().probes()));
		return new SizeOption(shape, Synchronous.of(settings), OutageBound.of(plan, forecasts), DataLoss.of(plan),
				Availability.of(plan, shape, forecasts));
	}

	/** The forecast for new connections after the leader's host fails. */
	public Forecast lost() {
		return this.outage.lost();
	}

	public int hosts() {
		return this.shape.nodes().hosts();
	}

	/** Total number of services on all hosts. */
	public int services() {
		return this.shape.services();
	}

	/** Seconds of outage per year, including manual repairs. */
	public double secondsPerYear() {
		return this.availability.machineSeconds() + this.availability.peopleSeconds();
	}

}
