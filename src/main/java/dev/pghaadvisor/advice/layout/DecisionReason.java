package dev.pghaadvisor.advice.layout;

import dev.pghaadvisor.rules.Finding;

/** Why a {@link Subject} was decided as it was. */
public sealed interface DecisionReason {

	/** A rule fired for the answers that it names, or a setting kept its default. */
	record ByRule(Finding rule) implements DecisionReason {
	}

	/**
	 * The cluster that we would otherwise take does worse on a requirement.
	 *
	 * @param question the requirement's question
	 * @param loser that cluster
	 */
	record ByNeed(String question, Candidate loser) implements DecisionReason {
	}

	/** The user chose it, or the request's hosts dictate it. */
	record ByRequest() implements DecisionReason {
	}

	/** The user left it open, so it follows from the other answers. */
	record BySuggestion() implements DecisionReason {
	}

}
