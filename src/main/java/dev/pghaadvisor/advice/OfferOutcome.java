package dev.pghaadvisor.advice;

import java.util.List;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.text.Message;

/**
 * What an offer leads to.
 *
 * @param machines all machines, with those for backups and a second site
 * @param costs the machines that it adds, and the protection that it gives up
 */
public record OfferOutcome(ClusterPlan plan, int machines, List<Message> costs) {

	public OfferOutcome {
		costs = List.copyOf(costs);
	}

}
