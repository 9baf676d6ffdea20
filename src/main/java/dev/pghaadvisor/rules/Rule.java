package dev.pghaadvisor.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/**
 * A rule as defined in a rule file. The rule fires if each condition matches one of its
 * listed options.
 *
 * @param id the rule's id, which is unique across all files
 * @param file the file that defines the rule, such as design.yaml
 * @param when the matching options for each question. A rule without conditions always
 * fires
 * @param design the design that the rule applies to (simple or full). Empty if the rule
 * applies to both
 * @param failover the kind of failover that the rule applies to. Empty if it applies to
 * both
 * @param effects the rule's effects, in the order written
 * @param because the reason, in terms that a DBA can assess
 * @param lead the sentence that opens the verdict if this rule decides, instead of its
 * reason
 * @param sources one or more sources that support the rule
 * @param traits where and when the rule's warning appears
 */
public record Rule(String id, String file, Map<String, Set<String>> when, Set<Design> design, Set<Failover> failover,
		List<Effect> effects, Message because, Optional<Message> lead, List<RuleSource> sources, WarningTraits traits) {

	public Rule {
		Map<String, Set<String>> ordered = new LinkedHashMap<>();
		when.forEach((question, options) -> ordered.put(question,
				Collections.unmodifiableSet(new LinkedHashSet<>(options))));
		when = Collections.unmodifiableMap(ordered);
		design = Collections.unmodifiableSet(new LinkedHashSet<>(design));
		failover = Set.copyOf(failover);
		effects = List.copyOf(new ArrayList<>(effects));
		sources = List.copyOf(sources);
		if (effects.isEmpty() || because.isEmpty() || sources.isEmpty()) {
			throw new IllegalArgumentException("A rule needs an effect, a reason and a source: " + id);
		}
	}

	static Message text(String rule, String field, String english) {
		return Message.written("rule." + rule + "." + field, english);
	}

	/** Returns whether the rule influences the choice of design. */
	boolean decides() {
		return this.effects.stream().anyMatch(Effect::decides);
	}

	/** Returns whether the rule has an effect of this type. */
	boolean does(Class<? extends Effect> effect) {
		for (Effect own : this.effects) {
			if (effect.isInstance(own)) {
				return true;
			}
		}
		return false;
	}

	/** Returns whether the answers meet every condition. */
	boolean holds(Map<String, String> options) {
		for (Map.Entry<String, Set<String>> condition : this.when.entrySet()) {
			if (!condition.getValue().contains(options.get(condition.getKey()))) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Returns whether the rule applies. A condition on the design fails if no design is
	 * suitable.
	 */
	boolean fires(Map<String, String> options, @Nullable Design chosen, Failover kind) {
		return concerns(chosen, kind) && holds(options);
	}

	boolean concerns(@Nullable Design chosen, Failover kind) {
		return (this.design.isEmpty() || (chosen != null && this.design.contains(chosen)))
				&& (this.failover.isEmpty() || this.failover.contains(kind));
	}

	List<Finding> findings(Answers answers) {
		return this.effects.stream().map((effect) -> finding(effect, answers)).toList();
	}

	Finding finding(Effect effect, Answers answers) {
		Map<String, String> given = new LinkedHashMap<>();
		this.when.keySet().forEach((question) -> given.put(question, answers.option(question)));
		return new Finding(this.id, effect, given, this.because, this.sources);
	}

}
