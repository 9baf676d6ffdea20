package dev.pghaadvisor.rules;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A rule that fired.
 *
 * @param rule the rule's id
 * @param effect the rule's effect
 * @param answers the answers that triggered the rule
 * @param because the rule's reason
 * @param sources the sources that the rule cites
 */
public record Finding(String rule, Effect effect, Map<String, String> answers, String because,
		List<RuleSource> sources) {

	/** Text for a config file comment: the triggering answers, then the reason. */
	public String explained() {
		if (this.answers.isEmpty()) {
			return this.because;
		}
		return this.answers.entrySet()
			.stream()
			.map((entry) -> entry.getKey() + " = " + entry.getValue())
			.collect(Collectors.joining(", ", "From your answers: ", ". ")) + this.because;
	}

	/** The headline, or empty if the effect has none. */
	public String message() {
		return this.effect.message();
	}

	/** The suggested fix for a warning or blocker. Empty if no fix is known. */
	public String change() {
		return this.effect.change();
	}

}
