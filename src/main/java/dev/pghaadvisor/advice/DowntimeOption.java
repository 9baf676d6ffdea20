package dev.pghaadvisor.advice;

import java.util.Map;

import dev.pghaadvisor.advice.layout.Candidate;

/**
 * A planned cluster to compare the yearly downtime with.
 *
 * @param change the answers that lead to it
 * @param reachable false if the user's own hosts keep those answers from opening it
 */
public record DowntimeOption(Map<String, String> change, Candidate cluster, boolean reachable) {

	public DowntimeOption {
		change = Map.copyOf(change);
	}

	public double minutes() {
		return this.cluster.assessment().availability().downtime().exactMinutes();
	}

}
