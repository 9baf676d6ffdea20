package dev.pghaadvisor.web.landing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.rules.Preset;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link PresetComparison}. */
class PresetComparisonTests {

	private final Questionnaire questionnaire = RuleBook.bundled().questionnaire();

	@Test
	void showsOnlyQuestionsThatAPresetAnswersDifferently() {
		PresetComparison comparison = compare(List.of(Map.of("rto", "30s"), Map.of("rto", "30s", "storage", "nvme")));
		assertThat(comparison.titles()).containsExactly("preset 0", "preset 1");
		assertThat(comparison.rows()).extracting(PresetComparison.Row::question)
			.containsExactly("How long can writes be down after a host fails?",
					"What storage do the database hosts have?");
		assertThat(comparison.rows().get(0).byDefault()).isEqualTo("60 seconds");
		assertThat(comparison.rows().get(0).cells()).containsExactly(
				new PresetComparison.Cell("30 seconds", true, false),
				new PresetComparison.Cell("30 seconds", true, false));
		assertThat(comparison.rows().get(1).cells()).containsExactly(new PresetComparison.Cell("SSD", false, false),
				new PresetComparison.Cell("NVMe", true, true));
	}

	@Test
	void countsDifferencesFromTheDefaultsAndFromThePreviousPreset() {
		PresetComparison comparison = compare(List.of(Map.of("rto", "30s"), Map.of("storage", "nvme"), Map.of()));
		assertThat(List.of(comparison.differencesFromDefault(0), comparison.differencesFromPrevious(0)))
			.containsExactly(1L, 0L);
		assertThat(List.of(comparison.differencesFromDefault(1), comparison.differencesFromPrevious(1)))
			.containsExactly(1L, 2L);
		assertThat(List.of(comparison.differencesFromDefault(2), comparison.differencesFromPrevious(2)))
			.containsExactly(0L, 1L);
	}

	@Test
	void isEmptyIfNothingDiffers() {
		assertThat(compare(List.of(Map.of(), Map.of())).rows()).isEmpty();
	}

	private PresetComparison compare(List<Map<String, String>> presets) {
		List<Preset> all = new ArrayList<>();
		for (Map<String, String> given : presets) {
			Map<String, String> answers = new HashMap<>(given);
			answers.put("derive", "all");
			all.add(new Preset("p" + all.size(), "preset " + all.size(), "", answers));
		}
		return PresetComparison.of(this.questionnaire, all);
	}

}
