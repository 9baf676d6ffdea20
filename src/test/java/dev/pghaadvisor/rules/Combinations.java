package dev.pghaadvisor.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Question;

/** Numbers every combination of answers that can affect the design. */
final class Combinations {

	private final RuleBook book;

	private final OutcomeTable table;

	private final List<Question> questions;

	private final int[] sizes;

	private final int[] strides;

	private final int count;

	Combinations(RuleBook book) {
		this.book = book;
		this.table = OutcomeTable.of(book);
		this.questions = this.table.questions();
		this.sizes = IntStream.range(0, this.questions.size()).map(this.table::kinds).toArray();
		this.strides = new int[this.sizes.length];
		int stride = 1;
		for (int question = 0; question < this.sizes.length; question++) {
			this.strides[question] = stride;
			stride *= this.sizes[question];
		}
		this.count = stride;
	}

	RuleBook book() {
		return this.book;
	}

	OutcomeTable table() {
		return this.table;
	}

	int count() {
		return this.count;
	}

	int kinds(int question) {
		return this.sizes[question];
	}

	int stride(int question) {
		return this.strides[question];
	}

	void digits(int combination, int[] digits) {
		for (int question = 0; question < digits.length; question++) {
			digits[question] = digit(combination, question);
		}
	}

	int digit(int combination, int question) {
		return combination / this.strides[question] % this.sizes[question];
	}

	Answers answers(int combination) {
		return Answers.recorded(this.book.questionnaire(), options(combination));
	}

	Map<String, String> options(int combination) {
		Map<String, String> raw = new HashMap<>();
		for (int question = 0; question < this.sizes.length; question++) {
			raw.put(this.questions.get(question).id(),
					this.questions.get(question)
						.options()
						.get(this.table.option(question, digit(combination, question)))
						.id());
		}
		return raw;
	}

	String describe(int combination) {
		return answers(combination).given().toString();
	}

}
