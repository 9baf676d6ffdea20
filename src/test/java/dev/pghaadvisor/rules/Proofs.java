package dev.pghaadvisor.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntBinaryOperator;

import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Question;
import org.jspecify.annotations.Nullable;

/**
 * Proves properties of a rule book over every combination of answers that can affect the
 * design. Each proof returns at most a few counterexamples.
 */
final class Proofs {

	static final int EXAMPLES = 5;

	private final RuleBook book;

	private final OutcomeTable table;

	private final List<Question> questions;

	private final Combinations combinations;

	Proofs(RuleBook book) {
		this.book = book;
		this.combinations = new Combinations(book);
		this.table = this.combinations.table();
		this.questions = this.table.questions();
	}

	int combinations() {
		return this.combinations.count();
	}

	/**
	 * Checks that equivalent options have the same effects when the other conditions are
	 * the same.
	 */
	List<String> kinds(IntBinaryOperator kind) {
		List<String> wrong = new ArrayList<>();
		for (int question = 0; question < this.questions.size(); question++) {
			Question asked = this.questions.get(question);
			for (int one = 0; one < asked.options().size(); one++) {
				for (int other = 0; other < one; other++) {
					String first = asked.options().get(one).id();
					String second = asked.options().get(other).id();
					if (kind.applyAsInt(question, one) == kind.applyAsInt(question, other)
							&& !consequences(asked, first).equals(consequences(asked, second))) {
						wrong.add(first + " and " + second + " of " + asked.id() + " count as one and are not");
					}
				}
			}
		}
		return wrong;
	}

	private List<String> consequences(Question asked, String option) {
		List<String> consequences = new ArrayList<>();
		for (Rule rule : this.book.rules()) {
			Set<String> options = rule.when().get(asked.id());
			if (rule.decides() && (options == null || options.contains(option))) {
				Map<String, Set<String>> further = new TreeMap<>(rule.when());
				further.remove(asked.id());
				further.replaceAll((question, named) -> new TreeSet<>(named));
				rule.effects()
					.stream()
					.filter(Effect::decides)
					.forEach((effect) -> consequences.add(
							effect.word() + " " + ((effect instanceof Effect.Block) ? "" : effect.detail()) + further));
			}
		}
		consequences.sort(null);
		return consequences;
	}

	/** Checks each combination's design against an independent implementation. */
	List<String> outcomes(Function<Map<String, String>, @Nullable Design> claimed) {
		List<String> wrong = new ArrayList<>();
		List<Rule> rules = this.book.rules().stream().filter(Rule::decides).toList();
		List<boolean[][]> allowed = rules.stream().map(this::allowed).toList();
		int[] digits = new int[this.questions.size()];
		for (int combination = 0; combination < combinations() && wrong.size() < EXAMPLES; combination++) {
			this.combinations.digits(combination, digits);
			boolean blocked = false;
			boolean required = false;
			boolean manual = false;
			boolean suffices = false;
			int simple = 0;
			int full = 0;
			for (int rule = 0; rule < allowed.size(); rule++) {
				if (holds(allowed.get(rule), digits)) {
					for (Effect effect : rules.get(rule).effects()) {
						blocked |= effect instanceof Effect.Block;
						required |= effect instanceof Effect.RequireFull;
						manual |= effect instanceof Effect.ManualFailover;
						suffices |= effect instanceof Effect.SimpleSuffices;
						if (effect instanceof Effect.Favour favour) {
							simple += (favour.design() == Design.SIMPLE) ? favour.weight() : 0;
							full += (favour.design() == Design.FULL) ? favour.weight() : 0;
						}
					}
				}
			}
			Design expected = blocked ? null
					: (!manual && (required || (!suffices && full > simple))) ? Design.FULL : Design.SIMPLE;
			if (claimed.apply(this.combinations.options(combination)) != expected || design(combination) != expected) {
				wrong.add(this.combinations.describe(combination) + " is not " + expected);
			}
		}
		return wrong;
	}

	/**
	 * Checks that every rule fires for at least one combination that produces a design.
	 * Blocking rules and suggestions can also fire for blocked combinations.
	 */
	List<String> deadRules() {
		List<Rule> pending = new ArrayList<>(this.book.rules());
		Map<Rule, boolean[][]> allowed = new IdentityHashMap<>();
		pending.forEach((rule) -> allowed.put(rule, allowed(rule)));
		int[] digits = new int[this.questions.size()];
		for (int combination = 0; combination < combinations() && !pending.isEmpty(); combination++) {
			this.combinations.digits(combination, digits);
			byte outcome = this.table.outcome(combination);
			pending.removeIf(
					(rule) -> alive(rule, outcome) && holds(allowed.getOrDefault(rule, new boolean[0][]), digits));
		}
		return pending.stream().map((rule) -> rule.id() + " never fires").toList();
	}

	private static boolean alive(Rule rule, byte outcome) {
		boolean blocks = rule.effects().stream().anyMatch(Effect.Block.class::isInstance);
		if (outcome == OutcomeTable.BLOCKED) {
			return blocks || (rule.does(Effect.Suggest.class) && rule.design().isEmpty());
		}
		Design design = (outcome == OutcomeTable.FULL) ? Design.FULL : Design.SIMPLE;
		return rule.design().isEmpty() || rule.design().contains(design);
	}

	/**
	 * Checks that tightening a requirement never changes the design from full to simple
	 * and never removes a blocker.
	 */
	List<String> monotone() {
		List<String> wrong = new ArrayList<>();
		raised((combination, raised) -> {
			byte before = this.table.outcome(combination);
			byte after = this.table.outcome(raised);
			if ((before == OutcomeTable.FULL && after == OutcomeTable.SIMPLE)
					|| (before == OutcomeTable.BLOCKED && after != OutcomeTable.BLOCKED)) {
				wrong.add(this.combinations.describe(combination) + " is " + before + ", raised to "
						+ this.combinations.describe(raised) + " it is " + after);
			}
			return wrong.size() < EXAMPLES;
		});
		return wrong;
	}

	/**
	 * Checks that tightening a requirement never reduces fault tolerance, unless it rules
	 * out every design.
	 */
	List<String> survival() {
		Map<Long, Integer> known = new HashMap<>();
		byte[] losses = new byte[combinations()];
		List<Integer> own = own("database-host-losses");
		for (int combination = 0; combination < losses.length; combination++) {
			byte outcome = this.table.outcome(combination);
			if (outcome != OutcomeTable.BLOCKED) {
				long key = outcome;
				for (int question : own) {
					key = key * 32 + this.combinations.digit(combination, question);
				}
				int at = combination;
				losses[combination] = known.computeIfAbsent(key, (ignored) -> Integer.parseInt(
						this.book.advise(this.combinations.answers(at)).settings().asMap().get("database-host-losses")))
					.byteValue();
			}
		}
		List<String> wrong = new ArrayList<>();
		raised((combination, raised) -> {
			if (this.table.outcome(raised) != OutcomeTable.BLOCKED && losses[raised] < losses[combination]) {
				wrong.add(this.combinations.describe(combination) + " survives more than "
						+ this.combinations.describe(raised));
			}
			return wrong.size() < EXAMPLES;
		});
		return wrong;
	}

	private List<Integer> own(String key) {
		Set<String> named = new LinkedHashSet<>();
		this.book.resolver().setting(key).forEach((rule) -> named.addAll(rule.when().keySet()));
		List<Integer> own = new ArrayList<>();
		for (int question = 0; question < this.questions.size(); question++) {
			if (named.remove(this.questions.get(question).id())) {
				own.add(question);
			}
		}
		if (!named.isEmpty()) {
			throw new IllegalStateException(key + " looks at " + named + ", which do not decide");
		}
		return own;
	}

	private @Nullable Design design(int combination) {
		return switch (this.table.outcome(combination)) {
			case OutcomeTable.FULL -> Design.FULL;
			case OutcomeTable.SIMPLE -> Design.SIMPLE;
			default -> null;
		};
	}

	/**
	 * Checks that the suggested changes are exactly the smallest ones that change the
	 * outcome.
	 * @param step the interval between tested combinations
	 */
	List<String> counterfactuals(int step, Function<Answers, List<Counterfactual>> changes) {
		return new CounterfactualProof(this.combinations).check(step, changes);
	}

	/**
	 * Checks that each setting has exactly one value for every combination of design and
	 * relevant answers.
	 */
	List<String> settings(Resolver resolver) {
		return new SettingsProof(this.book).check(resolver);
	}

	private interface Step {

		boolean test(int combination, int raised);

	}

	private void raised(Step step) {
		for (int combination = 0; combination < combinations(); combination++) {
			for (int question = 0; question < this.questions.size(); question++) {
				if (this.questions.get(question).kind() == Question.Kind.DEMAND
						&& !raised(combination, question, step)) {
					return;
				}
			}
		}
	}

	private boolean raised(int combination, int question, Step step) {
		int digit = this.combinations.digit(combination, question);
		for (int option = 1; option < this.questions.get(question).options().size(); option++) {
			int next = this.table.kind(question, option);
			if (this.table.kind(question, option - 1) == digit && next != digit
					&& !step.test(combination, combination + (next - digit) * this.combinations.stride(question))) {
				return false;
			}
		}
		return true;
	}

	private boolean[][] allowed(Rule rule) {
		boolean[][] allowed = new boolean[this.questions.size()][];
		for (int question = 0; question < allowed.length; question++) {
			Question asked = this.questions.get(question);
			allowed[question] = new boolean[this.combinations.kinds(question)];
			Set<String> options = rule.when().get(asked.id());
			for (int option = 0; option < asked.options().size(); option++) {
				allowed[question][this.table.kind(question, option)] |= options == null
						|| options.contains(asked.options().get(option).id());
			}
		}
		return allowed;
	}

	private static boolean holds(boolean[][] allowed, int[] digits) {
		for (int question = 0; question < digits.length; question++) {
			if (!allowed[question][digits[question]]) {
				return false;
			}
		}
		return true;
	}

}
