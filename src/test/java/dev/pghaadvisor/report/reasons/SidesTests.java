package dev.pghaadvisor.report.reasons;

import java.util.Map;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.bundle.Sample;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Sentences;
import dev.pghaadvisor.support.Worded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.support.Sentences.existing;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Sides}. */
class SidesTests {

	@ParameterizedTest
	@CsvSource({ "three, 3, 3, {side.etcd.shared:3}", "five, 3, 3, {side.etcd.shared:3}",
			"eight-or-more, 6, 8, {side.etcd.apart:3}" })
	void drawsTheAlternativeDesignOnTheAvailableHosts(String hosts, int own, int other, @Worded String etcd) {
		Recommendation recommendation = Recommendations.ADVISOR.consult(Map.of("criticality", "internal",
				"failover-errors", "tolerated", "load-balancer", "existing", "layers", "separate", "hosts", hosts),
				Map.of());
		assertThat(Sides.of(recommendation)).extracting(ReportView.Side::hosts).containsExactly(own, other);
		assertThat(Sentences.english(Sides.of(recommendation).get(1).parts())).contains(etcd);
	}

	/** Only rarer failures can be older, and the details label each of those. */
	@Test
	void aPresetsCommonFailuresNeedNoNoteAboutEarlierTests() {
		assertThat(RuleBook.bundled().presets()).isNotEmpty().allSatisfy((preset) -> {
			Recommendation recommendation = Sample.DEFAULT.with(preset.answers(), Map.of()).recommendation();
			assertThat(Sides.of(recommendation).get(0).whose().english()).doesNotContain(existing("earlier release"));
		});
	}

}
