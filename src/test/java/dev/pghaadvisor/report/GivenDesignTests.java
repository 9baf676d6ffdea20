package dev.pghaadvisor.report;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.support.Worded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.support.Sentences.existing;
import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests reports whose design comes from the user's hosts or a running cluster rather than
 * from the rules.
 */
class GivenDesignTests {

	private static final ReportWriter WRITER = new ReportWriter(Recommendations.ADVISOR);

	private static final String KEPT = said("layout.running.built");

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			read-scaling | now           | simple-3 | {layout.running.advised:full design}
			criticality  | revenue       | simple-3 | {layout.running.advised:full design}
			criticality  | internal      | full-8   | {layout.running.advised:simple design}
			platform     | kubernetes    | simple-3 | {layout.running.blocked}
			""")
	void keepsARunningClustersDesignAndShowsTheCurrentAdvice(String question, String option, String size,
			@Worded String advised) {
		Recommendation recommendation = Recommendations.ADVISOR.consult(Map.of(question, option), Map.of("size", size));
		ReportView view = WRITER.view(recommendation);
		assertThat(view.headline().english()).startsWith("Keep the " + size.split("-")[0] + " design: ");
		assertThat(view.why().english()).isEqualTo(KEPT);
		assertThat(view.changes()).isEmpty();
		assertThat(view.advised().english()).startsWith(advised.replaceFirst("[.]$", ""));
		WRITER.documents(recommendation)
			.forEach((name, file) -> assertThat(new String(file, StandardCharsets.UTF_8).replace("&#39;", "'")).as(name)
				.contains("Keep the ", KEPT, advised.replaceFirst("[.]$", ""))
				.doesNotContain(existing("Build the "), ">Recommended<", "(recommended)"));
	}

	@Test
	void saysThatTheAnswersRuleOutTheChosenDesign() {
		assertThat(Recommendations.ADVISOR.consult(Map.of("hosts", "one"), Map.of("design", "full")).warnings())
			.anyMatch((warning) -> warning.rule().equals("design-is-impossible"));
	}

	@Test
	void explainsWhenTheHostCountOverridesTheRecommendedSize() {
		List<Map<String, String>> hosts = IntStream.rangeClosed(1, 5)
			.mapToObj((host) -> Map.of("name", "db" + host, "address", "192.0.2." + host))
			.toList();
		ReportView view = WRITER.view(
				Recommendations.ADVISOR.consult(Recommendations.bare("criticality=internal"), Map.of("hosts", hosts)));
		assertThat(view.machines()).hasSize(5);
		assertThat(view.why().english()).startsWith(said("layout.counted.entered", 5));
		assertThat(view.advised().english())
			.isEqualTo("Your answers call for the simple design on 3 hosts. Enter 3 hosts to get that size.");
	}

	@Test
	void doesNotLabelARuleBasedDesignAsKept() {
		ReportView view = WRITER.view(Recommendations.ADVISOR.consult(Recommendations.bare("criticality=internal"),
				Map.of("size", "simple-3")));
		assertThat(view.headline().english()).isEqualTo(said("headline.build-simple.on", said("headline.hosts", 3)));
		assertThat(view.advised().english()).isEmpty();
	}

}
