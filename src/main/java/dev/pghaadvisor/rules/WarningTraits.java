package dev.pghaadvisor.rules;

import java.util.Optional;

/**
 * What a rule says about its warning, so that no code has to read the sentence.
 *
 * @param onlyWithPlaybooks whether a bundle with config files only leaves it out
 * @param denies the requirement that it says isn't met. Rules only see answers, so the
 * plan's verdict wins
 * @param repeats the requirement whose verdict says the same, so that only the details
 * list it
 * @param losesCommits whether it is about committed transactions, which ranks it first
 * among warnings of the same harm
 * @param normalInALab whether it is only a note if no one depends on the database
 */
public record WarningTraits(boolean onlyWithPlaybooks, Optional<String> denies, Optional<String> repeats,
		boolean losesCommits, boolean normalInALab) {

	static final WarningTraits NONE = new WarningTraits(false, Optional.empty(), Optional.empty(), false, false);

}
