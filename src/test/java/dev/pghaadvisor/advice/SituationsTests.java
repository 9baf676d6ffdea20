package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Preset;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.rules.Situation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks the recommendation and the warnings for each situation. */
class SituationsTests {

	private static final RuleBook BOOK = RuleBook.bundled();

	private static final Advisor ADVISOR = new Advisor(BOOK, Measurements.bundled());

	static Stream<Situation> situations() {
		return BOOK.situations().stream();
	}

	static Stream<Map<String, String>> presets() {
		return Stream.concat(Stream.of(Map.of()), BOOK.presets().stream().map(Preset::answers));
	}

	@ParameterizedTest
	@MethodSource("situations")
	void recommendationsMatchExpectations(Situation situation) {
		Recommendation recommendation = ADVISOR.consult(situation.answers(), Map.of());
		assertThat(recommendation.warnings()).as(situation.title())
			.extracting(Finding::rule)
			.containsAll(situation.says());
		String blocked = situation.expected().get(Situation.BLOCKED);
		if (blocked != null) {
			assertThat(recommendation.advice().blockers()).as(situation.title())
				.extracting(Finding::rule)
				.containsExactly(blocked);
			return;
		}
		assertThat(recommendation.advice().blockers()).as(situation.title()).isEmpty();
		assertThat(recommendation.advice().settings().asMap()).as(situation.title())
			.containsAllEntriesOf(situation.expected());

	}

	@Test
	void situationsCoverEveryKind() {
		assertThat(BOOK.situations()).hasSizeGreaterThanOrEqualTo(30);
		assertThat(situations().map((one) -> String.valueOf(one.expected().get("footprint"))).distinct()).contains(
				"simple-2w", "simple-3", "simple-6", "full-2w", "full-3", "full-5", "full-8", "simple-4w", "full-4w",
				"null");
		assertThat(situations().map((one) -> String.valueOf(one.expected().get("entry"))).distinct())
			.contains(Stream.of(ClientAccess.values()).map(ClientAccess::id).toArray(String[]::new));
	}

	@ParameterizedTest
	@MethodSource("presets")
	void defaultsAndPresetsMeetAllRequirements(Map<String, String> answers) {
		assertThat(ADVISOR.consult(answers, Map.of()).warnings())
			.filteredOn((finding) -> finding.effect() instanceof Effect.Miss)
			.as(answers.toString())
			.isEmpty();
	}

	@ParameterizedTest
	@MethodSource("situations")
	void clusterTextsMentionOnlyInstalledComponents(Situation situation) {
		Recommendation recommendation = ADVISOR.consult(situation.answers(), Map.of());
		ClusterPlan plan = recommendation.plan();
		if (plan == null) {
			assertThat(Recommendations.forecasts(recommendation)).isEmpty();
			return;
		}
		List<String> texts = new ArrayList<>();
		Stream.concat(recommendation.advice().findings().stream(), recommendation.warnings().stream())
			.filter((finding) -> !(finding.effect() instanceof Effect.Favour favour)
					|| favour.design() == plan.shape().design())
			.forEach((finding) -> texts.add(finding.message().english() + " " + finding.because().english() + " "
					+ finding.change().english()));
		recommendation.advice()
			.settings()
			.reasons()
			.values()
			.forEach((reason) -> texts.add(reason.because().english()));
		Forecasts.of(plan).forEach((forecast) -> texts.add(forecast.how() + " " + forecast.clientSees()));
		Map.of(Role.HAPROXY, "HAProxy", Role.KEEPALIVED, "Keepalived|VIP|VRRP|virtual IP")
			.forEach((role, words) -> assertThat(texts).as(situation.id())
				.filteredOn(Pattern.compile(words).asPredicate())
				.filteredOn((text) -> plan.with(role).isEmpty())
				.isEmpty());
	}

}
