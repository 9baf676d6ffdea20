package dev.pghaadvisor.advice;

import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.plan.shape.Shape;

/** A cluster size that the answers allow. */
public record SizeOption(Assessment assessment) {

	public Shape shape() {
		return this.assessment.shape();
	}

	/** The forecast for new connections after the leader's host fails. */
	public Forecast lost() {
		return this.assessment.outage().lost();
	}

	public int hosts() {
		return shape().nodes().hosts();
	}

	/** Total number of services on all hosts. */
	public int services() {
		return shape().services();
	}

	/** Seconds of outage per year, including manual repairs. */
	public double secondsPerYear() {
		return this.assessment.availability().machineSeconds() + this.assessment.availability().peopleSeconds();
	}

}
