package dev.pghaadvisor.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Option;

/** Finds settings with conflicting or unreachable values. */
final class SettingsProof {

	private final RuleBook book;

	SettingsProof(RuleBook book) {
		this.book = book;
	}

	List<String> check(Resolver resolver) {
		List<String> wrong = new ArrayList<>();
		for (Declaration declaration : resolver.declarations()) {
			Set<String> named = new LinkedHashSet<>();
			resolver.setting(declaration.key()).forEach((rule) -> named.addAll(rule.when().keySet()));
			List<Map<String, String>> combinations = new ArrayList<>(List.of(Map.of()));
			for (String id : named) {
				List<Map<String, String>> longer = new ArrayList<>();
				// If several options satisfy the same rules, testing one of them is
				// enough.
				Map<List<Boolean>, Option> kinds = new HashMap<>();
				this.book.questionnaire()
					.question(id)
					.options()
					.forEach((option) -> kinds.putIfAbsent(resolver.setting(declaration.key())
						.stream()
						.map((rule) -> rule.when().getOrDefault(id, Set.of()).contains(option.id()))
						.toList(), option));
				for (Option option : (named.size() > 1) ? kinds.values()
						: this.book.questionnaire().question(id).options()) {
					combinations.forEach((one) -> {
						Map<String, String> more = new HashMap<>(one);
						more.put(id, option.id());
						longer.add(more);
					});
				}
				combinations = longer;
			}
			Set<String> seen = new HashSet<>();
			// Resolve only this setting, because the others would dominate the run time.
			Resolver alone = new Resolver(List.of(declaration), resolver.setting(declaration.key()));
			for (Map<String, String> combination : combinations) {
				Answers answers = Answers.recorded(this.book.questionnaire(), combination);
				for (Design design : Design.values()) {
					for (Failover failover : Failover.values()) {
						one(alone, declaration, answers, design, failover, seen, wrong);
					}
				}
			}
			declaration.values()
				.stream()
				.filter((value) -> !seen.contains(value))
				.forEach((value) -> wrong.add(declaration.key() + " is never " + value));
		}
		return wrong;
	}

	private static void one(Resolver resolver, Declaration declaration, Answers answers, Design design,
			Failover failover, Set<String> seen, List<String> wrong) {
		Set<String> values = new HashSet<>();
		for (Rule rule : resolver.setting(declaration.key())) {
			for (Effect effect : rule.effects()) {
				if (effect instanceof Effect.SetValue set && set.setting().equals(declaration.key())
						&& rule.fires(answers.options(), design, failover)) {
					values.add(set.value());
				}
			}
		}
		String value = resolver.resolve(answers, design, failover).asMap().get(declaration.key());
		seen.add(value);
		if (declaration.lastWins()) {
			values.removeIf((weaker) -> declaration.values().indexOf(weaker) < declaration.values().indexOf(value));
		}
		if (values.size() > 1 || !Set.of(value).containsAll(values)) {
			wrong.add(declaration.key() + " is set to " + values + " by " + answers.given());
		}
	}

}
