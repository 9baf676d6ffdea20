package dev.pghaadvisor.rules;

import java.util.List;

import dev.pghaadvisor.text.Message;

/**
 * A setting that rules can set.
 *
 * @param key the setting's name
 * @param values the allowed values
 * @param standard the default value
 * @param lastWins whether rules can disagree, in which case the last value in the list
 * wins
 * @param follows the question that supplies the value if no rule sets it, or empty if
 * there is no such question
 * @param because the reason for the default
 * @param sources the sources that support the default
 */
public record Declaration(String key, List<String> values, String standard, boolean lastWins, String follows,
		Message because, List<RuleSource> sources) {
}
