package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.forecast.Requirement.Status;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.RuleBook;

/**
 * Orders clusters from best to worst. A remedy must improve on it, so remedies can't lead
 * in a circle.
 */
final class Standing {

	/** A requirement is only given up for an earlier one. The others come last. */
	private static final List<String> FIRST = List.of("sites", "rpo", "host-failures", "rto");

	private Standing() {
	}

	static int[] ofVerdicts(Map<String, Status> verdicts) {
		int[] unmet = new int[FIRST.size() + 2];
		verdicts.forEach((question, status) -> {
			int missed = FIRST.contains(question) ? FIRST.indexOf(question) : FIRST.size();
			unmet[(status == Status.MISSED) ? missed : FIRST.size() + 1] += (status == Status.MET) ? 0 : 1;
		});
		return unmet;
	}

	/**
	 * Decides between equal verdicts. Lost commits count before the other serious risks.
	 */
	static int[] ofRisks(RuleBook book, List<Finding> risks) {
		int[] counts = new int[2 * Harm.values().length];
		for (Finding risk : risks) {
			Harm harm = risk.effect().harm();
			boolean loss = harm != Harm.GRAVE && book.traits(risk.rule()).losesCommits();
			// A trial has no components, so their warnings can't be compared.
			counts[loss ? 1 : 2 * harm.ordinal()] += !book.has(risk.rule()) ? 0
					: (loss && harm == Harm.SERIOUS || risk.effect() instanceof Effect.Suggest) ? 2 : 1;
		}
		return counts;
	}

}
