package dev.pghaadvisor.advice.layout;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import dev.pghaadvisor.forecast.Requirement.Status;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.RuleBook;

/**
 * Orders clusters from best to worst. The search counts misses, and remedies weigh them.
 * By weight, the search would choose strict mode for zero loss on two hosts, where any
 * failure stops writes.
 */
public final class Standing {

	/** A requirement is only given up for an earlier one. The others come last. */
	private static final List<String> FIRST = List.of("sites", "rpo", "host-failures", "rto");

	private Standing() {
	}

	/**
	 * Returns whether the search takes a later candidate instead of its best so far. A
	 * less durable cluster never wins by seconds of outage, which only a remedy offers.
	 * Two servers never win by data loss, because only a cluster's loss has a bound.
	 */
	public static boolean isPreferred(Trial later, Trial best) {
		boolean seconds = later.isLessDurableThan(best) && !best.assessment().outage().unbounded();
		boolean servers = later.nodes().single() && !best.nodes().single() && !best.meets("rpo");
		Predicate<String> ignored = (question) -> seconds && question.equals("rto")
				|| servers && question.equals("rpo");
		return Arrays.compare(counts(later, ignored), counts(best, ignored)) < 0;
	}

	private static int[] counts(Trial trial, Predicate<String> ignored) {
		List<String> missed = new ArrayList<>(trial.missed());
		boolean stops = trial.assessment().outage().unbounded();
		if (stops && !trial.nodes().single() && missed.containsAll(List.of("hosts", "rto", "host-failures"))) {
			// Too few hosts for strict mode is one fault. Counted three times, it would
			// lose against two asynchronous servers.
			missed.remove("host-failures");
		}
		missed.removeIf(ignored);
		return new int[] { missed.size(), trial.nodes().single() ? 1 : 0, trial.unmet().size() - trial.missed().size(),
				stops ? 1 : 0 };
	}

	/** A remedy must lower these counts, so remedies can't lead in a circle. */
	public static int[] ofVerdicts(Map<String, Status> verdicts) {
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
	public static int[] ofRisks(RuleBook book, List<Finding> risks) {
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
