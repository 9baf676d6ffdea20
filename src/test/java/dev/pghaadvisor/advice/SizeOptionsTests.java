package dev.pghaadvisor.advice;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Pairwise;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.outage.Scenario;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link SizeOptions}. */
class SizeOptionsTests {

	private static final RuleBook BOOK = RuleBook.bundled();

	private static final Advisor ADVISOR = new Advisor(BOOK, Measurements.bundled());

	@Test
	void includesTheRecommendedSizeAndOrdersByHostsAndServices() {
		recommendations().forEach((recommendation) -> {
			List<Assessment> sizeOptions = recommendation.explanation().sizeOptions();
			assertThat(sizeOptions).as(recommendation.given().toString())
				.extracting((sizeOption) -> sizeOption.shape().nodes())
				.contains(recommended(recommendation));
			for (int step = 1; step < sizeOptions.size(); step++) {
				Assessment sizeOption = sizeOptions.get(step);
				Assessment before = sizeOptions.get(step - 1);
				assertThat(sizeOption.shape().nodes().hosts()).isGreaterThanOrEqualTo(before.shape().nodes().hosts());
				// Two dedicated proxy hosts need one fewer service than running a proxy
				// on all three hosts. Only sizes of different designs can tie.
				assertThat(sizeOption.shape().nodes().hosts() > before.shape().nodes().hosts()
						|| sizeOption.shape().services() > before.shape().services()
						|| sizeOption.shape().services() == before.shape().services()
								&& sizeOption.shape().design() != before.shape().design())
					.as(recommendation.given().toString())
					.isTrue();
			}
		});
	}

	@Test
	void usesTheEnteredProbeSettings() {
		Recommendation slow = ADVISOR.consult(Map.of("network", "aws"),
				Map.of("probeIntervalSeconds", 30, "probeThreshold", 3));
		double worst = Recommendations.forecast(slow, Objects.requireNonNull(slow.advice().design()))
			.orElseThrow()
			.forecasts()
			.stream()
			.filter((forecast) -> forecast.scenario() == Scenario.LEADER_POWEROFF)
			.findFirst()
			.orElseThrow()
			.worst();
		assertThat(worst).isGreaterThan(90);
		assertThat(slow.explanation().sizeOptions())
			.filteredOn((sizeOption) -> sizeOption.shape().nodes().equals(recommended(slow)))
			.singleElement()
			.satisfies((sizeOption) -> assertThat(sizeOption.outage().lost().worst()).isEqualTo(worst));
	}

	@Test
	void omitsSizesThatAnswersRuleOut() {
		assertThat(sizes(Map.of())).containsExactly("simple-2w", "simple-3", "full-3", "full-5", "simple-6", "full-8");
		assertThat(sizes(Map.of("hosts", "three"))).containsExactly("simple-2w", "simple-3", "full-3");
		assertThat(sizes(Map.of("hosts", "two-and-witness"))).containsExactly("simple-2w", "full-2w");
		assertThat(sizes(Map.of("routing", "advanced"))).containsExactly("full-3", "full-5", "full-8");
		assertThat(sizes(Map.of("host-failures", "two"))).containsExactly("simple-4w", "full-3db_etcd_haproxy-2etcd",
				"full-4w", "simple-6", "full-3db_haproxy-3etcd", "full-3db_etcd-2etcd-3haproxy",
				"full-3db-3etcd-3haproxy");
		assertThat(sizes(Map.of("hosts", "two", "host-failures", "two"))).isEmpty();
	}

	private static Topology recommended(Recommendation recommendation) {
		return Objects.requireNonNull(recommendation.plan()).shape().nodes();
	}

	private static List<String> sizes(Map<String, String> answers) {
		return ADVISOR.consult(Recommendations.bare(answers), Map.of())
			.explanation()
			.sizeOptions()
			.stream()
			.map((sizeOption) -> sizeOption.shape().size())
			.toList();
	}

	private static Stream<Recommendation> recommendations() {
		return Pairwise.of(BOOK.questionnaire())
			.stream()
			.map((answers) -> ADVISOR.consult(answers, Map.of()))
			.filter(Recommendation::hasBundle);
	}

}
