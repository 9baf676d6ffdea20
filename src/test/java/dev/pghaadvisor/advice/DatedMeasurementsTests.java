package dev.pghaadvisor.advice;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.evidence.Evidence;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Footprint;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.support.Sentences;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link DatedMeasurements}. The numbers are invented. */
class DatedMeasurementsTests {

	@Test
	void measurementsAppearOnlyForIdenticalClusters() throws IOException {
		Evidence evidence = Recommendations.evidence(Recommendations.RECORDED);
		Recommendation recommendation = recommendation(evidence);
		DesignForecast simple = Recommendations.forecast(recommendation, Design.SIMPLE).orElseThrow();
		assertThat(simple.shape().preset().orElseThrow()).isEqualTo(Footprint.SIMPLE_3);
		assertThat(simple.forecasts()).allSatisfy((forecast) -> assertThat(forecast.evidence().english()).startsWith(
				evidence.drills().stream().anyMatch((drill) -> drill.scenario().equals(forecast.scenario().id()))
						? "measured " : Forecast.NOT_PROVEN.english()));
		assertThat(Sentences.english(simple.measured()))
			.contains(said("measured.nothing-lost", 46), said("measured.no-read-only"))
			.anyMatch((sentence) -> sentence.contains("Patroni 4.0.7-1"))
			.noneMatch((sentence) -> sentence.contains("docs/"));
		DesignForecast full = Recommendations.forecast(recommendation, Design.FULL).orElseThrow();
		assertThat(full.shape().design()).isEqualTo(Design.FULL);
		assertThat(Sentences.english(full.measured())).isEmpty();
		assertThat(full.forecasts()).extracting(Forecast::evidence).containsOnly(Forecast.NOT_PROVEN);
	}

	@Test
	void reportsTheCostOfAPausedLeader() throws IOException {
		Evidence evidence = Recommendations.evidence("debian-13-simple-3-rpo-seconds.json");
		assertThat(Sentences
			.english(Recommendations.forecast(recommendation(evidence), Design.SIMPLE).orElseThrow().measured()))
			.anyMatch((sentence) -> sentence.startsWith("60 committed transactions were lost in 46 runs: 30 in “"))
			.anyMatch((sentence) -> sentence.endsWith(said("measured.two-writers-lost", "0.83", 30, 3)));
	}

	@Test
	void anAsynchronousRecordingWithoutALossStillWarnsOfOne() {
		Evidence kept = Measurements.bundled().files().get("debian-13-simple-3-preset-internal-tool-asynchronous.json");
		assertThat(Recommendations.forecast(recommendation(kept), Design.SIMPLE).orElseThrow().measured())
			.map(Object::toString)
			.contains(said("measured.asynchronous-loss"));
	}

	@Test
	void reportsChangedFilesWhenTheChecksumDiffers() throws IOException {
		Evidence old = Recommendations.evidence(Recommendations.RECORDED);
		ClusterPlan plan = Objects.requireNonNull(recommendation(old).plan());
		Evidence current = like(old, old.options(), Components.fingerprint(plan));
		assertThat(told(old)).allMatch((words) -> words.contains("earlier version of these files"));
		assertThat(told(current)).noneMatch((words) -> words.contains("earlier version"));
	}

	@Test
	void treatsEvidenceWithUnknownAnswersAsOutdated() throws IOException {
		Evidence old = Recommendations.evidence(Recommendations.RECORDED);
		Map<String, String> options = new HashMap<>(old.options());
		options.put("colour", "blue");
		Evidence strange = like(old, options, old.bundleSha256());
		assertThat(Recommendations.advisor(strange).withEarlierFiles(strange)).isTrue();
	}

	@Test
	void omitsMeasurementsWithoutEvidence() {
		assertThat(Sentences
			.english(Recommendations.forecast(Recommendations.simple(), Design.SIMPLE).orElseThrow().measured()))
			.isEmpty();
	}

	private static List<String> told(Evidence evidence) {
		DesignForecast simple = Recommendations.forecast(recommendation(evidence), Design.SIMPLE).orElseThrow();
		return List.of(simple.forecasts().get(0).evidence().english(), Sentences.english(simple.measured()).get(0));
	}

	private static Recommendation recommendation(Evidence evidence) {
		return Recommendations.ofRecording(Recommendations.advisor(evidence), evidence);
	}

	private static Evidence like(Evidence old, Map<String, String> options, String sha256) {
		return new Evidence(old.platform(), old.design(), old.footprint(), old.entry(), old.placement(), options,
				old.altered(), old.load(), old.versions(), old.recorded(), old.model(), sha256, old.timers(),
				old.drills());
	}

}
