package dev.pghaadvisor.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.questionnaire.Answer;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.questionnaire.Question;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the design, and finds the smallest changes to the answers that would alter the
 * choice.
 */
final class Judge {

	private final List<Rule> rules;

	Judge(List<Rule> rules) {
		this.rules = rules.stream().filter(Rule::decides).toList();
	}

	/**
	 * The design for these answers, or null if they rule out both designs.
	 * @param options the selected option for each question
	 */
	@Nullable Design design(Map<String, String> options) {
		List<Effect> effects = effects(options);
		return effects.stream().anyMatch(Effect.Block.class::isInstance) ? null : favoured(effects);
	}

	Failover failover(Map<String, String> options) {
		return effects(options).stream().anyMatch(Effect.ManualFailover.class::isInstance) ? Failover.MANUAL
				: Failover.AUTOMATIC;
	}

	private List<Effect> effects(Map<String, String> options) {
		List<Effect> effects = new ArrayList<>();
		for (Rule rule : this.rules) {
			if (rule.holds(options)) {
				effects.addAll(rule.effects());
			}
		}
		return effects;
	}

	/** The design that some effects call for, regardless of blockers. */
	static Design favoured(List<Effect> effects) {
		boolean required = false;
		boolean suffices = false;
		int weight = 0;
		for (Effect effect : effects) {
			if (effect instanceof Effect.ManualFailover) {
				return Design.SIMPLE;
			}
			if (effect instanceof Effect.Prevail prevail) {
				return prevail.design();
			}
			required |= effect instanceof Effect.RequireFull;
			suffices |= effect instanceof Effect.SimpleSuffices;
			if (effect instanceof Effect.Favour favour) {
				weight += (favour.design() == Design.FULL) ? favour.weight() : -favour.weight();
			}
		}
		return (required || (!suffices && weight > 0)) ? Design.FULL : Design.SIMPLE;
	}

	/**
	 * Finds every single-answer change that leads to the other design. If no single
	 * change is enough, the search continues with pairs of answers. If the answers rule
	 * out both designs, returns the smallest changes that make a design possible.
	 */
	List<Counterfactual> counterfactuals(Answers answers) {
		Design design = design(answers.options());
		Set<String> named = new HashSet<>();
		this.rules.stream()
			.filter((rule) -> design != null || rule.does(Effect.Block.class))
			.forEach((rule) -> named.addAll(rule.when().keySet()));
		List<Question> questions = answers.all()
			.stream()
			.map(Answer::question)
			.filter((question) -> named.contains(question.id()))
			.toList();
		List<Counterfactual> found = new ArrayList<>();
		int most = (design == null) ? questions.size() : 2;
		for (int size = 1; size <= most && found.isEmpty(); size++) {
			search(design, questions, size, new HashMap<>(answers.options()), new LinkedHashMap<>(), found);
		}
		return found;
	}

	/** Recursively tries every way to change exactly {@code size} of the answers. */
	private void search(@Nullable Design from, List<Question> questions, int size, Map<String, String> options,
			Map<String, String> change, List<Counterfactual> found) {
		if (size == 0) {
			Design design = design(options);
			if (design != null && design != from) {
				found.add(new Counterfactual(new LinkedHashMap<>(change), design));
			}
			return;
		}
		for (int index = 0; index <= questions.size() - size; index++) {
			Question question = questions.get(index);
			String given = String.valueOf(options.get(question.id()));
			for (Option option : question.options()) {
				if (!option.id().equals(given)) {
					options.put(question.id(), option.id());
					change.put(question.id(), option.id());
					search(from, questions.subList(index + 1, questions.size()), size - 1, options, change, found);
				}
			}
			options.put(question.id(), given);
			change.remove(question.id());
		}
	}

}
