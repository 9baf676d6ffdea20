package dev.pghaadvisor.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Question;

/** A rule that almost fired. */
public record NearMiss(String rule, Map<String, List<String>> missing, String because) {

	/**
	 * Returns a near miss if exactly one condition fails. For a requirement, the next
	 * stricter option must match. For a question about circumstances, the rule must have
	 * at least one other condition.
	 */
	static Optional<NearMiss> of(Rule rule, Answers answers) {
		List<Map.Entry<String, Set<String>>> missed = new ArrayList<>();
		for (Map.Entry<String, Set<String>> condition : rule.when().entrySet()) {
			if (!condition.getValue().contains(answers.option(condition.getKey()))) {
				missed.add(condition);
			}
		}
		if (missed.size() != 1) {
			return Optional.empty();
		}
		String id = missed.get(0).getKey();
		Set<String> options = missed.get(0).getValue();
		boolean demand = answers.answer(id).question().kind() == Question.Kind.DEMAND;
		if ((demand || rule.when().size() == 1) && !(demand && oneStepAway(answers, id, options))) {
			return Optional.empty();
		}
		return Optional.of(new NearMiss(rule.id(), Map.of(id, List.copyOf(options)), rule.because()));
	}

	private static boolean oneStepAway(Answers answers, String id, Set<String> options) {
		Question question = answers.answer(id).question();
		int next = question.options().indexOf(answers.answer(id).option()) + 1;
		return next < question.options().size() && options.contains(question.options().get(next).id());
	}

}
