package dev.pghaadvisor.rules;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Question;

/** Compares the suggested changes with an exhaustive search of the outcome table. */
final class CounterfactualProof {

	private final Combinations combinations;

	private final RuleBook book;

	private final OutcomeTable table;

	private final List<Question> questions;

	CounterfactualProof(Combinations combinations) {
		this.combinations = combinations;
		this.book = combinations.book();
		this.table = combinations.table();
		this.questions = this.table.questions();
	}

	List<String> check(int step, Function<Answers, List<Counterfactual>> changes) {
		List<String> wrong = new ArrayList<>();
		int[] given = new int[this.questions.size()];
		for (int combination = 0; combination < this.combinations.count()
				&& wrong.size() < Proofs.EXAMPLES; combination += step) {
			List<int[]> named = changes.apply(this.combinations.answers(combination))
				.stream()
				.map(this::numbered)
				.toList();
			this.combinations.digits(combination, given);
			Set<List<Integer>> reached = new HashSet<>();
			int size = named.isEmpty() ? 0 : named.get(0).length / 2;
			for (int[] change : named) {
				int target = combination;
				for (int place = 0; place < change.length; place += 2) {
					target += (this.table.kind(change[place], change[place + 1])
							- this.combinations.digit(combination, change[place]))
							* this.combinations.stride(change[place]);
				}
				if (!wanted(combination, target) || change.length != 2 * size
						|| !reached.add(Arrays.stream(change).boxed().toList())) {
					wrong.add(this.combinations.describe(combination) + ": a change is not true");
				}
			}
			boolean blocked = this.table.outcome(combination) == OutcomeTable.BLOCKED;
			int most = (size > 0) ? size : blocked ? this.questions.size() : 2;
			for (int smaller = 1; smaller <= most; smaller++) {
				int count = count(this.table.outcome(combination), given, combination, 0, smaller);
				if (count != ((smaller == size) ? reached.size() : 0)) {
					wrong.add(this.combinations.describe(combination) + ": " + count + " changes of " + smaller
							+ " answers, " + reached.size() + " of " + size + " named");
				}
			}
		}
		return wrong;
	}

	private int[] numbered(Counterfactual named) {
		return named.change().entrySet().stream().flatMapToInt((entry) -> {
			Question question = this.book.questionnaire().question(entry.getKey());
			return IntStream.of(this.questions.indexOf(question),
					question.options().indexOf(question.option(entry.getValue())));
		}).toArray();
	}

	private int count(byte outcome, int[] given, int reached, int first, int left) {
		int count = 0;
		for (int question = first; question <= this.questions.size() - left; question++) {
			int base = reached - given[question] * this.combinations.stride(question);
			for (int option = 0; option < this.questions.get(question).options().size(); option++) {
				int target = base + this.table.kind(question, option) * this.combinations.stride(question);
				if (target == reached) {
					continue;
				}
				if (left > 1) {
					count += count(outcome, given, target, question + 1, left - 1);
				}
				else {
					byte there = this.table.outcome(target);
					count += (there != outcome && there != OutcomeTable.BLOCKED) ? 1 : 0;
				}
			}
		}
		return count;
	}

	private boolean wanted(int from, int to) {
		byte outcome = this.table.outcome(to);
		return outcome != OutcomeTable.BLOCKED && outcome != this.table.outcome(from);
	}

}
