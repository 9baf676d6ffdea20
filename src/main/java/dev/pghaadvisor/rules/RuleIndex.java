package dev.pghaadvisor.rules;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the rules whose conditions hold, with one look-up for each question. */
final class RuleIndex {

	private final List<Rule> rules;

	private final Map<String, Conditions> byQuestion = new HashMap<>();

	RuleIndex(List<Rule> rules) {
		this.rules = rules;
		for (int place = 0; place < rules.size(); place++) {
			int rule = place;
			rules.get(rule).when().forEach((question, options) -> {
				Conditions conditions = this.byQuestion.computeIfAbsent(question,
						(id) -> new Conditions(new BitSet(), new HashMap<>()));
				conditions.all().set(rule);
				options
					.forEach((option) -> conditions.failing().computeIfAbsent(option, (id) -> new BitSet()).set(rule));
			});
		}
		// So far, each option has the rules that accept it.
		this.byQuestion.values()
			.forEach((one) -> one.failing().values().forEach((accepting) -> accepting.xor(one.all())));
	}

	/** The rules that {@linkplain Rule#holds hold}, in file order. */
	List<Rule> holding(Map<String, String> options) {
		BitSet left = new BitSet();
		left.set(0, this.rules.size());
		this.byQuestion.forEach((question, conditions) -> left
			.andNot(conditions.failing().getOrDefault(options.get(question), conditions.all())));
		return left.stream().mapToObj(this.rules::get).toList();
	}

	/** The rules that name a question, and those of them that each option fails. */
	private record Conditions(BitSet all, Map<String, BitSet> failing) {
	}

}
