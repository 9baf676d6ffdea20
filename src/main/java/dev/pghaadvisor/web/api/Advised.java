package dev.pghaadvisor.web.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
record Advised(Recommendation recommendation, List<String> notices) {

	static Advised of(Advisor advisor, ApiRequest request) {
		EarlierAnswers answers = EarlierAnswers.ofFile(advisor.ruleBook(), request.answers(), request.inventory(),
				request.rulesVersion());
		Map<String, Object> inventory = new LinkedHashMap<>(request.inventory());
		inventory.putAll(answers.built());
		Recommendation recommendation = advisor.consult(answers.answers(), inventory);
		List<String> notices = new ArrayList<>();
		for (EarlierAnswers.Unasked unasked : answers.unasked()) {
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
