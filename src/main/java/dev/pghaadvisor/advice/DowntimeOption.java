package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.layout.Candidate;
import dev.pghaadvisor.text.Message;

/**
 * A planned cluster to compare the yearly downtime with.
 *
 * @param change the answers that lead to it
 * @param reachable false if the user's own hosts keep those answers from opening it
 * @param costs what it gives up
 */
public record DowntimeOption(Map<String, String> change, Candidate cluster, boolean reachable, List<Message> costs) {

	public DowntimeOption {
		change = Map.copyOf(change);
		costs = List.copyOf(costs);
	}

	public double minutes() {
		return this.cluster.assessment().availability().downtime().exactMinutes();
	}

}
