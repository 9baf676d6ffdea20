package dev.pghaadvisor.bundle;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.plan.inventory.Inventory;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

import static org.assertj.core.api.Assertions.assertThat;

class PresetBundlesTests {

	private final RuleBook book = RuleBook.bundled();

	@Test
	void presetsAllProduceFilesAndCoverBothDesigns() {
		Set<Design> designs = EnumSet.noneOf(Design.class);
		for (Sample preset : Sample.PRESETS) {
			Advice advice = preset.plan().advice();
			Bundle bundle = preset.bundle();
			assertThat(bundle.file("answers.yaml").text()).as(preset.name()).contains(advice.rulesVersion());
			String patroni = bundle.file("hosts/pg1/etc/patroni/config.yml").text();
			assertThat(patroni).as(preset.name()).contains("    ttl: " + advice.settings().asMap().get("ttl") + "\n");
			assertThat(this.<Object>yaml(patroni)).isNotNull();
			assertThat(bundle.files().values()).filteredOn((file) -> file.text().contains("\r"))
				.extracting(BundleFile::path)
				.as("files with a carriage return")
				.isEmpty();
			designs.add(preset.plan().shape().design());
		}
		assertThat(designs).containsExactly(Design.values());
	}

	@Test
	void answersSurviveARoundTrip() {
		Map<String, String> given = Map.of("availability", "99.99", "rto", "30s", "team", "not-sure");
		Sample sample = Sample.of("round trip", given);
		Advice advice = this.book.advise(Answers.of(this.book.questionnaire(), given));
		Shape shape = sample.plan().shape();
		Bundle bundle = sample.bundle();
		Map<String, Object> read = yaml(bundle.file("answers.yaml").text());
		@SuppressWarnings("unchecked")
		Map<String, String> answers = (Map<String, String>) read.get("answers");
		assertThat(Answers.of(this.book.questionnaire(), answers).settled()).isEqualTo(advice.answers().settled());
		@SuppressWarnings("unchecked")
		Map<String, Object> inventory = (Map<String, Object>) read.get("inventory");
		assertThat(Inventory.parse(shape, inventory)).isEqualTo(sample.plan().inventory());
	}

	private <T> T yaml(String text) {
		return new Yaml(new SafeConstructor(new LoaderOptions())).load(text);
	}

}
