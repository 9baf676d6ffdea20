package dev.pghaadvisor.forecast;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.forecast.client.Run;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.evidence.Recording;
import dev.pghaadvisor.forecast.evidence.Timers;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.view.ReportView;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A new recording replaces the last one, so {@code -Dgoldens=update} first copies the
 * default cluster's switchovers to a folder that keeps them.
 */
class RecordedSwitchoversTests {

	private static final Path KEPT = Path.of("src/main/resources/switchovers");

	private final Advisor advisor = new Advisor(EvidenceJudge.BOOK, Measurements.bundled());

	private final Recommendation defaults = this.advisor.consult(Map.of(), Map.of());

	private final Evidence latest = Measurements.bundled()
		.of(this.defaults.plan().shape().withoutAddOns(), Timers.of(this.defaults.plan()))
		.stream()
		.map(Recording::evidence)
		.filter((one) -> one.drill(Scenario.SWITCHOVER).isPresent())
		.findFirst()
		.orElseThrow();

	@Test
	void theLatestSwitchoversAreKept() throws IOException {
		Evidence all = this.latest;
		String json = new Evidence(all.platform(), all.design(), all.footprint(), all.entry(), all.placement(),
				all.options(), all.altered(), all.load(), all.versions(), all.recorded(), all.model(),
				all.bundleSha256(), all.timers(), List.of(all.drill(Scenario.SWITCHOVER).orElseThrow().drill()))
			.toJson();
		Path file = KEPT.resolve(
				"%s-%s-%s-%.7s.json".formatted(all.platform(), all.footprint(), all.recorded(), all.bundleSha256()));
		if ("update".equals(System.getProperty("goldens"))) {
			Files.writeString(file, json);
		}
		assertThat(file).as("run with -Dgoldens=update").hasContent(json);
	}

	@Test
	void theUsualTimeSpansTheLatestRunsAndEveryRecordingsMedian() throws IOException {
		List<Double> seconds = new ArrayList<>();
		try (Stream<Path> files = Files.list(KEPT)) {
			for (Path file : files.toList()) {
				Evidence kept = Evidence.read(file.toString(), Files.readString(file));
				assertThat(kept.isOfTheSameClusterAs(this.latest)).as("%s is of the default cluster", file).isTrue();
				seconds.add(kept.drill(Scenario.SWITCHOVER).orElseThrow().medianOutage());
			}
		}
		this.latest.drill(Scenario.SWITCHOVER)
			.orElseThrow()
			.drill()
			.runs()
			.stream()
			.filter(Run::forecast)
			.forEach((run) -> seconds.add(run.outageSeconds()));
		String range = Math.round(Collections.min(seconds)) + "–" + Math.round(Collections.max(seconds)) + " s";
		ReportView view = new ReportWriter(this.advisor).view(this.defaults);
		assertThat(view.recovery().automatic()).filteredOn((row) -> row.id().equals("switchover"))
			.extracting((row) -> row.usually().english())
			.containsExactly(range + " (measured)");
		assertThat(view.sides().get(0).forecasts()).filteredOn((one) -> one.scenario().equals("switchover"))
			.extracting((one) -> one.figures().usually().english())
			.containsExactly(range);
	}

}
