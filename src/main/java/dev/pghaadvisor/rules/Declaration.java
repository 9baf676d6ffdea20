package dev.pghaadvisor.rules;

import java.util.List;

/**
 * A setting that rules can set.
 *
 * @param key its name
 * @param values the allowed values
 * @param standard its default
 * @param lastWins whether rules can disagree, in which case the last value in the list
 * wins
 * @param follows the question whose answer is the value if no rule sets one, or empty
 * @param because the reason for the default
 * @param sources the sources that support the default
 */
public record Declaration(String key, List<String> values, String standard, boolean lastWins, String follows,
		String because, List<RuleSource> sources) {
}
