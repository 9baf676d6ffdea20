package dev.pghaadvisor.bundle;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Generates the files for every pair of answers. */
@Exhaustive
class PairwiseTests {

	private final RuleBook book = RuleBook.bundled();

	private final List<Map<String, String>> sets = Pairwise.of(this.book.questionnaire());

	@Test
	void answersCoverEveryPairOfOptions() {
		Set<String> met = new HashSet<>();
		List<String> wanted = new ArrayList<>();
		this.sets.forEach((set) -> set
			.forEach((one, left) -> set.forEach((other, right) -> met.add(one + left + " " + other + right))));
		this.book.questionnaire()
			.questions()
			.forEach((one) -> this.book.questionnaire()
				.questions()
				.stream()
				.filter((other) -> other != one)
				.forEach((other) -> one.options()
					.forEach((left) -> other.options()
						.forEach((right) -> wanted.add(one.id() + left.id() + " " + other.id() + right.id())))));
		// AssertJ would search the whole set for each pair.
		assertThat(wanted).isNotEmpty().allMatch(met::contains);
		assertThat(this.sets).hasSizeLessThan(120);
	}

	@Test
	void generatedFilesAreReproducibleAndParseable() {
		Set<Footprint> footprints = EnumSet.noneOf(Footprint.class);
		List<Map<String, String>> all = new ArrayList<>(this.sets);
		Arrays.stream(Persona.values()).map(Persona::answers).forEach(all::add);
		Set<String> parsed = new HashSet<>();
		for (Map<String, String> set : all) {
			Advice advice = this.book.advise(Answers.of(this.book.questionnaire(), set));
			if (advice.design() == null) {
				continue;
			}
			Shape shape = Shape.of(advice);
			ClusterPlan plan = Components.plan(advice, Inventory.example(shape));
			footprints.add(shape.preset().orElseThrow());
			Bundle bundle = Components.bundle(plan, Map.of());
			assertThat(Components.bundle(plan, Map.of()).zip()).as(set.toString()).isEqualTo(bundle.zip());
			bundle.files().forEach((path, file) -> {
				if (parsed.add(path + file.text())) {
					assertThat(readable(path, file.text())).as(path + set).isTrue();
				}
			});
		}
		assertThat(footprints).contains(Footprint.values());
	}

	private static boolean readable(String path, String text) {
		if (path.endsWith(".yml") || path.endsWith(".yaml")) {
			return new Yaml(new SafeConstructor(new LoaderOptions())).load(text) != null;
		}
		return !path.endsWith(".json") || JsonMapper.shared().readTree(text).isObject();
	}

}
