package dev.pghaadvisor.bundle;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.advice.Demo;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Sweep;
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
	void everyClusterHasReproducibleFilesAScriptZipAndADemo() {
		Set<Footprint> footprints = EnumSet.noneOf(Footprint.class);
		List<Sample> pairs = Pairwise.samples(this.sets);
		assertThat(pairs).hasSizeGreaterThan(20);
		List<Sample> all = new ArrayList<>(Sweep.of(12, pairs));
		all.addAll(Persona.samples());
		Set<String> parsed = new HashSet<>();
		for (Sample sample : all) {
			sample.plan().shape().preset().ifPresent(footprints::add);
			ScriptZipTests.compare(sample);
			DemoTests.compare(new Demo(sample.plan()));
			Bundle bundle = sample.bundle();
			assertThat(Components.bundle(sample.plan(), Map.of()).zip()).as(sample.name()).isEqualTo(bundle.zip());
			bundle.files().forEach((path, file) -> {
				if (parsed.add(path + file.text())) {
					assertThat(readable(path, file.text())).as(path + " of " + sample).isTrue();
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
