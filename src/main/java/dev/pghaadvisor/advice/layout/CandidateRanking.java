package dev.pghaadvisor.advice.layout;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.forecast.requirement.Requirement.Status;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.RuleBook;

/**
 * Orders clusters from best to worst. The search counts misses, and remedies weigh them.
 * By weight, the search would choose strict mode for zero loss on two hosts, where any
 * failure stops writes.
 */
public final class CandidateRanking {

	/** A requirement is only given up for an earlier one. The others come last. */
	private static final List<String> FIRST = List.of("sites", "rpo", "host-failures", "rto");

	private CandidateRanking() {
	}

	/** Returns whether the search takes a later candidate instead of its best so far. */
	public static boolean isPreferred(Candidate later, Candidate best) {
		Set<String> ignored = new HashSet<>();
		if (tradesDurabilityForSeconds(later, best)) {
			ignored.addAll(List.of("rto", "availability"));
		}
		if (onlyHidesDataLoss(later, best)) {
			ignored.add("rpo");
		}
		Comparator<Candidate> order = Comparator.comparing(CandidateRanking::stopsWritesUnasked)
			.thenComparing((trial) -> countMisses(trial, ignored))
			.thenComparing(CandidateRanking::lacksFailover)
			.thenComparing(CandidateRanking::countLeftToUser)
			.thenComparing(CandidateRanking::canStopWrites);
		return order.compare(later, best) < 0;
	}

	/** With one replica, strict mode stops writes whenever either host fails. */
	private static boolean stopsWritesUnasked(Candidate trial) {
		Answers answers = trial.sketch().advice().answers();
		boolean asked = answers.isAsked("replication") && answers.is("replication", "strict")
				|| answers.isAsked("without-standby") && answers.is("without-standby", "stop");
		return !asked && !lacksFailover(trial) && trial.sketch().synchronous().strict()
				&& trial.assessment().outage().lost().unbounded();
	}

	/**
	 * A less durable cluster never wins by seconds of outage, or by a faster restore. A
	 * remedy can still offer it.
	 */
	private static boolean tradesDurabilityForSeconds(Candidate later, Candidate best) {
		return later.isLessDurableThan(best) && !canStopWrites(best);
	}

	/** Two servers never win by data loss, because only a cluster's loss has a bound. */
	private static boolean onlyHidesDataLoss(Candidate later, Candidate best) {
		return lacksFailover(later) && !lacksFailover(best) && !best.meets("rpo");
	}

	private static int countMisses(Candidate trial, Set<String> ignored) {
		Set<String> missed = new HashSet<>(trial.missed());
		if (lacksHostsForStrictMode(trial)) {
			missed.remove("host-failures");
		}
		missed.removeAll(ignored);
		return missed.size();
	}

	/**
	 * That is one fault. Counted three times, it would lose against two asynchronous
	 * servers.
	 */
	private static boolean lacksHostsForStrictMode(Candidate trial) {
		return canStopWrites(trial) && !lacksFailover(trial)
				&& trial.missed().containsAll(List.of("hosts", "rto", "host-failures"));
	}

	private static boolean lacksFailover(Candidate trial) {
		return trial.nodes().single();
	}

	private static int countLeftToUser(Candidate trial) {
		return trial.unmet().size() - trial.missed().size();
	}

	/** Returns whether a failed leader can stop writes until someone acts. */
	private static boolean canStopWrites(Candidate trial) {
		return trial.assessment().outage().unbounded();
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
