package dev.pghaadvisor.rules;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.text.Message;

/**
 * A rule that fired.
 *
 * @param rule the rule's id
 * @param effect the rule's effect
 * @param answers the answers that triggered the rule
 * @param because the rule's reason
 * @param sources the sources that the rule cites
 */
public record Finding(String rule, Kind kind, Effect effect, Map<String, String> answers, Message because,
		List<RuleSource> sources) {

	/** What a warning is about, which decides where it appears. */
	public enum Kind implements Named {

		/** The hosts, a running cluster or the user's choice decided the layout. */
		LAYOUT,

		/** The files keep what an earlier release gave this request. */
		KEPT,

		/** Work that the files leave to the user. */
		TASK,

		RISK;

		/** Rule files mark a task by its id. */
		public static Kind ofRule(String id) {
			return id.endsWith("-by-hand") ? TASK : RISK;
		}

	}

	public Finding(String rule, Effect effect, Map<String, String> answers, Message because, List<RuleSource> sources) {
		this(rule, Kind.ofRule(rule), effect, answers, because, sources);
	}

	/** A warning that comes from code instead of a rule. */
	public static Finding notice(String id, Kind kind, Harm harm, Words words, RuleSource... sources) {
		return new Finding(id, kind, new Effect.Warn(words.message(), words.change(), harm, Map.of()), Map.of(),
				words.because(), List.of(sources));
	}

	/** A {@link #notice} about a moderate risk. */
	public static Finding risk(String id, Words words, RuleSource... sources) {
		return notice(id, Kind.RISK, Harm.MODERATE, words, sources);
	}

	/** The reason, after the answers that led to it. */
	public Message explained() {
		if (this.answers.isEmpty()) {
			return this.because;
		}
		String given = this.answers.entrySet()
			.stream()
			.map((entry) -> entry.getKey() + " = " + entry.getValue())
			.collect(Collectors.joining(", "));
		return Message.of("setting.from-answers", given).then(this.because);
	}

	/** The headline, or empty if the effect has none. */
	public Message message() {
		return this.effect.message();
	}

	/** The suggested fix for a warning or blocker. Empty if no fix is known. */
	public Message change() {
		return this.effect.change();
	}

}
