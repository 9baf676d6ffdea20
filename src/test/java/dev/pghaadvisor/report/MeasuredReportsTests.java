package dev.pghaadvisor.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.report.document.Markdown;
import dev.pghaadvisor.report.view.ReportView;
import dev.pghaadvisor.support.Sentences;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests how reports show measurements, using made-up numbers. */
class MeasuredReportsTests {

	@Test
	void showsMeasurementsNextToForecasts() throws IOException {
		Evidence evidence = Recommendations.evidence(Recommendations.RECORDED);
		Advisor advisor = Recommendations.advisor(evidence);
		ReportWriter writer = new ReportWriter(advisor);
		ReportView view = writer.view(Recommendations.ofRecording(advisor, evidence));
		ReportView.Side simple = view.sides().get(0);
		assertThat(simple.forecasts()).allSatisfy((outage) -> assertThat(outage.evidence().english())
			.startsWith(evidence.drills().stream().anyMatch((drill) -> drill.scenario().equals(outage.scenario()))
					? "measured " : Forecast.NOT_PROVEN.english()));
		assertThat(Sentences.english(simple.measured())).contains(said("measured.nothing-lost", 46));
		assertThat(Sentences.english(view.sides().get(1).measured())).isEmpty();
		assertThat(view.sides().get(1).forecasts()).extracting((each) -> each.evidence().english())
			.containsOnly(Forecast.NOT_PROVEN.english());
		assertThat(text(writer.html(view))).contains("Measured");
		assertThat(Markdown.render("details", view)).contains("### Measured\n\n- Recorded on 2026-11-25");
	}

	@Test
	void omitsMeasurementsWithoutEvidence() {
		ReportWriter writer = new ReportWriter(Recommendations.ADVISOR);
		ReportView view = writer.view(Recommendations.simple());
		assertThat(view.sides()).allSatisfy((side) -> assertThat(Sentences.english(side.measured())).isEmpty());
		assertThat(Markdown.render("details", view)).doesNotContain("Measured");
		assertThat(text(writer.html(view))).doesNotContain("Measured");
	}

	private static String text(byte[] bytes) {
		return new String(bytes, StandardCharsets.UTF_8);
	}

}
