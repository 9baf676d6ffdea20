package dev.pghaadvisor.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.questionnaire.Answers;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs each rule's examples. */
class ExamplesTests {

	private static final RuleBook BOOK = RuleBook.bundled();

	private record Example(String file, String rule, Map<String, String> answers, boolean hit) {
	}

	@TestFactory
	Stream<DynamicTest> rulesFireAsTheirExamplesSay() throws IOException {
		return examples().stream()
			.map((example) -> DynamicTest.dynamicTest(
					example.rule() + (example.hit() ? " fires for " : " does not fire for ") + example.answers(),
					() -> assertThat(fired(example.answers()).contains(example.rule())).as(example.toString())
						.isEqualTo(example.hit())));
	}

	@Test
	void everyRuleHasAPositiveExampleAndConditionalRulesHaveANegativeOne() throws IOException {
		for (Rule rule : BOOK.rules()) {
			List<Boolean> kinds = examples().stream()
				.filter((example) -> example.rule().equals(rule.id()) && example.file().equals(rule.file()))
				.map(Example::hit)
				.toList();
			boolean always = rule.when().isEmpty() && rule.design().isEmpty() && rule.failover().isEmpty();
			assertThat(kinds).as(rule.id()).contains(true);
			assertThat(kinds.contains(false)).as(rule.id()).isEqualTo(!always);
		}
	}

	@Test
	void everyExampleRefersToARule() throws IOException {
		assertThat(BOOK.rules()).extracting(Rule::id)
			.containsAll(examples().stream().map(Example::rule).distinct().toList());
	}

	@Test
	void missingFeaturesAreListedInOnePlace() {
		assertThat(BOOK.rules())
			.filteredOn(
					(rule) -> rule.effects().stream().anyMatch((effect) -> effect.detail().startsWith("Not included")))
			.extracting(Rule::id)
			.containsExactly("monitoring-by-hand", "server-monitoring-by-hand", "reporting-replica-by-hand");
	}

	private static Set<String> fired(Map<String, String> answers) {
		Set<String> fired = new LinkedHashSet<>();
		BOOK.advise(Answers.recorded(BOOK.questionnaire(), answers)).findings().forEach((one) -> fired.add(one.rule()));
		return fired;
	}

	private static List<Example> examples() throws IOException {
		try (Stream<Path> files = Files.list(Path.of("rules/examples"))) {
			return files.sorted().flatMap((file) -> read(file).stream()).toList();
		}
	}

	private static List<Example> read(Path file) {
		List<Example> examples = new ArrayList<>();
		for (JsonNode entry : new YAMLMapper().readTree(file)) {
			assertThat(entry.propertyNames()).isSubsetOf("rule", "fires", "does-not-fire");
			for (String kind : List.of("fires", "does-not-fire")) {
				if (entry.has(kind)) {
					Map<String, String> answers = new HashMap<>();
					entry.get(kind).properties().forEach((one) -> answers.put(one.getKey(), one.getValue().asString()));
					examples.add(new Example(file.getFileName().toString(), entry.get("rule").asString(), answers,
							kind.equals("fires")));
				}
			}
		}
		return examples;
	}

}
