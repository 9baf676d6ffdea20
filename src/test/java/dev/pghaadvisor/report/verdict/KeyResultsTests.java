package dev.pghaadvisor.report.verdict;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.report.document.Brief;
import dev.pghaadvisor.report.view.ReportView;
import org.junit.jupiter.api.Test;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link KeyResults}, the summary on the first screen. */
class KeyResultsTests {

	private static final ReportWriter WRITER = new ReportWriter(Recommendations.ADVISOR);

	@Test
	void missedTargetsComeFirst() {
		List<ReportView.Tile> tiles = view(Map.of("availability", "99.999")).tiles();
		assertThat(tiles).first().satisfies((tile) -> {
			assertThat(tile.about().english()).isEqualTo(said("tile.availability"));
			assertThat(tile.wish().english()).contains(said("tile.target-allows", "99.999", said("allowance.99.999")));
			assertThat(tile.kept()).isFalse();
		});
		assertThat(view(Map.of()).tiles()).noneMatch((tile) -> Boolean.FALSE.equals(tile.kept()));
	}

	@Test
	void defaultsAreNotShownAsGivenAnswers() {
		assertThat(view(Map.of()).tiles()).extracting((each) -> each.wish().english())
			.noneMatch((wish) -> wish.contains(said("tile.allowed.seconds")));
		assertThat(view(Map.of("rto", "30s")).tiles()).extracting((each) -> each.wish().english())
			.anyMatch((wish) -> wish.startsWith(said("tile.allowed.seconds", 30)));
	}

	@Test
	void warnsAboutSharedHardwareIfFailureDomainsAreUnknown() {
		assertThat(wishes(Map.of("availability", "99.95", "backups", "host", "monitoring", "prometheus")))
			.anyMatch((wish) -> wish.contains(said("tile.target-on-separate-hardware", "99.95")));
		assertThat(wishes(Map.of("failure-domains", "separate"))).noneMatch((wish) -> wish.contains("share"));
		assertThat(wishes(Map.of("availability", "best-effort"))).noneMatch((wish) -> wish.contains("share"));
	}

	private static List<String> wishes(Map<String, String> answers) {
		return view(answers).tiles().stream().map((each) -> each.wish().english()).toList();
	}

	@Test
	void blockedAdviceHasNoResults() {
		ReportView view = WRITER.view(Recommendations.blocked());
		assertThat(view.tiles()).isEmpty();
		assertThat(view.why().english()).isEmpty();
		assertThat(new Brief(view).whenTheLeaderDies().english()).isEmpty();
		assertThat(view.title()).hasToString(said("headline.none"));
		assertThat(new Brief(view).preview().english()).isEmpty();
	}

	private static ReportView view(Map<String, String> answers) {
		return WRITER.view(Recommendations.ADVISOR.consult(Recommendations.bare(answers), Map.of()));
	}

	@Test
	void theOutageFigureIncludesPoolsAndQueriesOnReplicas() {
		assertThat(view(Map.of("read-scaling", "now")).tiles().get(0).note().english())
			.startsWith(said("tile.worst-case", 75));
		assertThat(view(Map.of("read-scaling", "now", "rto", "60s")).tiles().get(0))
			.extracting((each) -> each.value().english(), ReportView.Tile::kept)
			.containsExactly(said("tile.about", 28), false);
		assertThat(view(Map.of("rto", "60s")).tiles().get(0))
			.extracting((each) -> each.value().english(), ReportView.Tile::kept)
			.containsExactly(said("tile.about", 28), true);
	}

	@Test
	void strictModeOnTwoHostsDoesNotPromiseAFailoverTime() {
		assertThat(
				view(Map.of("rpo", "zero", "without-standby", "stop", "hosts", "two-and-witness", "rto", "60s")).tiles()
					.get(0))
			.extracting((each) -> each.value().english(), ReportView.Tile::kept)
			.containsExactly(said("outage.until-host-is-back"), false);
	}

	@Test
	void onlySomeAnswersGetASuggestion() {
		assertThat(view(Map.of("criticality", "internal", "team", "none")).alternatives().notices()).isNotEmpty();
		assertThat(view(Map.of("hosts", "two", "network", "aws")).headline().english())
			.isEqualTo(said("headline.build-two"));
		assertThat(view(Map.of("criticality", "revenue")).alternatives().notices()).isEmpty();
	}

	@Test
	void equalLimitsReadDifferentlyForTheOutageAndTheLoss() {
		assertThat(String.join(" ", wishes(Map.of("rto", "minutes", "rpo", "minutes"))))
			.containsOnlyOnce(said("tile.allowed.minutes", 5))
			.containsOnlyOnce(said("tile.allowed-loss.minutes", 5));
	}

}
