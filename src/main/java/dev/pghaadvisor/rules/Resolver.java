package dev.pghaadvisor.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.text.Message;
import org.jspecify.annotations.Nullable;

/** Resolves each setting to a single value. */
final class Resolver {

	private final List<Declaration> declarations;

	private final List<Rule> rules;

	private final Map<String, Finding> defaults = new HashMap<>();

	Resolver(List<Declaration> declarations, List<Rule> rules) {
		declarations.forEach((one) -> this.defaults.put(one.key(), new Finding("default-" + one.key(),
				new Effect.SetValue(one.key(), one.standard()), Map.of(), one.because(), one.sources())));
		this.declarations = List.copyOf(declarations);
		this.rules = rules.stream().filter((rule) -> rule.does(Effect.SetValue.class)).toList();
	}

	List<Declaration> declarations() {
		return this.declarations;
	}

	/** The rules that set a key. */
	List<Rule> setting(String key) {
		return this.rules.stream().filter((rule) -> value(rule, key) != null).toList();
	}

	/** Lists the rules that can fire together and set conflicting values. */
	List<String> contradictions() {
		List<String> contradictions = new ArrayList<>();
		for (Declaration declaration : this.declarations) {
			List<Rule> setting = declaration.lastWins() ? List.of() : setting(declaration.key());
			for (int first = 0; first < setting.size(); first++) {
				for (int second = first + 1; second < setting.size(); second++) {
					contradiction(declaration.key(), setting.get(first), setting.get(second), contradictions);
				}
			}
		}
		return contradictions;
	}

	private static void contradiction(String key, Rule one, Rule other, List<String> contradictions) {
		String first = value(one, key);
		String second = value(other, key);
		if (first != null && !first.equals(second) && canFireTogether(one, other)) {
			contradictions.add(other.file() + ": Rule '" + other.id() + "' sets '" + key + "' to " + second + " where '"
					+ one.id() + "' in " + one.file() + " sets it to " + first
					+ ": give them mutually exclusive conditions");
		}
	}

	private static boolean canFireTogether(Rule one, Rule other) {
		for (Map.Entry<String, Set<String>> condition : one.when().entrySet()) {
			Set<String> others = other.when().get(condition.getKey());
			if (others != null && condition.getValue().stream().noneMatch(others::contains)) {
				return false;
			}
		}
		return overlap(one.design(), other.design()) && overlap(one.failover(), other.failover());
	}

	/** An empty condition allows every value. */
	private static <T> boolean overlap(Set<T> one, Set<T> other) {
		return one.isEmpty() || other.isEmpty() || one.stream().anyMatch(other::contains);
	}

	/**
	 * Resolves every setting for a design, and records which rule or default supplied the
	 * value.
	 */
	Settings resolve(Answers answers, Design design, Failover failover) {
		return resolve(answers,
				this.rules.stream().filter((rule) -> rule.fires(answers.options(), design, failover)).toList());
	}

	/** Resolves every setting from the rules that are known to fire. */
	Settings resolve(Answers answers, List<Rule> fired) {
		Map<String, List<Rule>> firing = new HashMap<>();
		for (Rule rule : fired) {
			for (Effect effect : rule.effects()) {
				if (effect instanceof Effect.SetValue set) {
					firing.computeIfAbsent(set.setting(), (key) -> new ArrayList<>()).add(rule);
				}
			}
		}
		Map<String, String> values = new HashMap<>();
		Map<String, Finding> reasons = new HashMap<>();
		for (Declaration declaration : this.declarations) {
			String key = declaration.key();
			for (Rule rule : firing.getOrDefault(key, List.of())) {
				String value = value(rule, key);
				if (value != null && isTaken(declaration, value, values.get(key))) {
					values.put(key, value);
					reasons.put(key, rule.finding(new Effect.SetValue(key, value), answers));
				}
			}
			String answer = answers.options().getOrDefault(declaration.follows(), declaration.standard());
			if (!answer.equals(declaration.standard()) && values.putIfAbsent(key, answer) == null) {
				reasons.put(key, new Finding("default-" + key, new Effect.SetValue(key, answer),
						Map.of(declaration.follows(), answer), Message.of("setting.chosen"), declaration.sources()));
			}
			if (values.putIfAbsent(key, declaration.standard()) == null) {
				reasons.put(key, Objects.requireNonNull(this.defaults.get(key)));
			}
		}
		return new Settings(values, reasons);
	}

	/** Resolves one setting for a design with automatic failover, without its reason. */
	String resolve(String key, Map<String, String> options, Design design) {
		Declaration declaration = this.declarations.stream()
			.filter((one) -> one.key().equals(key))
			.findFirst()
			.orElseThrow();
		return setting(key).stream()
			.filter((rule) -> rule.fires(options, design, Failover.AUTOMATIC))
			.map((rule) -> Objects.requireNonNull(value(rule, key)))
			.reduce((one, next) -> isTaken(declaration, next, one) ? next : one)
			.orElse(declaration.standard());
	}

	/**
	 * Returns whether a value replaces the current one. With {@code lastWins}, the value
	 * declared later wins.
	 */
	private static boolean isTaken(Declaration declaration, String value, @Nullable String other) {
		return other == null || !declaration.lastWins()
				|| declaration.values().indexOf(value) >= declaration.values().indexOf(other);
	}

	private static @Nullable String value(Rule rule, String key) {
		for (Effect effect : rule.effects()) {
			if (effect instanceof Effect.SetValue set && set.setting().equals(key)) {
				return set.value();
			}
		}
		return null;
	}

}
