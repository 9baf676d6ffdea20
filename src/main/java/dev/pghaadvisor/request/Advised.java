package dev.pghaadvisor.request;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.EarlierAnswers;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.plan.ClusterPlan;

/**
 * The advice for a request.
 *
 * @param recommendation the complete result
 * @param notices important defaults that were applied, one sentence each
 */
public record Advised(Recommendation recommendation, List<String> notices) {

	public static Advised of(Advisor advisor, ClusterRequest request) {
		ClusterRequest.Upgraded upgraded = request.upgrade(advisor.ruleBook());
		Recommendation recommendation = advisor.consult(upgraded.request().answers(), upgraded.request().inventory());
		List<String> notices = new ArrayList<>();
		for (EarlierAnswers.Unasked unasked : upgraded.unasked()) {
			notices
				.add("%s is %s, as in the release that wrote this answers.yaml. That release didn't ask this question."
					.formatted(unasked.id(), unasked.option()));
		}
		ClusterPlan plan = recommendation.plan();
		if (plan != null && plan.inventory().isExample()) {
			notices.add(
					"All hosts and addresses are examples. Enter your own in the inventory before you install the files.");
		}
		return new Advised(recommendation, notices);
	}

}
