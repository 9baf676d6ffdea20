package dev.pghaadvisor.advice.layout;

import dev.pghaadvisor.rules.Finding;

/** Why a {@link Subject} was decided as it was. */
public sealed interface Cause {

	/** A rule fired for the answers that it names, or a setting kept its default. */
	record ByRule(Finding rule) implements Cause {
	}

	/**
	 * The cluster that we would otherwise take does worse on a requirement.
	 *
	 * @param question the requirement's question
	 * @param loser that cluster
	 */
	record ByNeed(String question, Trial loser) implements Cause {
	}

	/** The user chose it, or the request's hosts dictate it. */
	record ByRequest() implements Cause {
	}

	/** The user left it open, so it follows from the other answers. */
	record BySuggestion() implements Cause {
	}

}
