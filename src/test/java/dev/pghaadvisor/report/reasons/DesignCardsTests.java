package dev.pghaadvisor.report.reasons;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.report.view.ClientLane;
import dev.pghaadvisor.report.view.Comparison;
import dev.pghaadvisor.support.Sentences;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Holds both cards to the recordings, and to the same failures. */
class DesignCardsTests {

	private static final Advisor ADVISOR = new Advisor(Recommendations.ADVISOR.ruleBook(), Measurements.bundled());

	@Test
	void theDefaultsDifferInTheErrorAndNotInTheOutage() {
		Comparison both = compare("");
		assertThat(both.same()).extracting(Message::key)
			.containsExactly("chart.machines", "card.same.outage", "card.same.loss", "card.same.downtime");
		assertThat(both.cards()).extracting((card) -> card.verdict().key())
			.containsExactly("card.wins-narrowly", "card.choose-if");
		assertThat(seconds(both, 0, 0, ClientLane.State.HANGS))
			.isLessThan(seconds(both, 1, 0, ClientLane.State.HANGS) / 2);
		assertThat(Math.abs(seconds(both, 0, 0, ClientLane.State.WORKS) - seconds(both, 1, 0, ClientLane.State.WORKS)))
			.isLessThan(3);
	}

	@Test
	void onlyHaproxyBreaksConnectionsIfAnotherHostDies() {
		assertThat(compare("").cards())
			.extracting((card) -> card.timelines().stream().map(Comparison.Timeline::fails).toList())
			.containsExactly(List.of(true, true), List.of(true, false));
	}

	@Test
	void withoutAVirtualIpHaproxyCanDieWithTheLeaderAndLeaveTheSameWait() {
		Comparison both = compare("network=aws");
		assertThat(seconds(both, 1, 0, ClientLane.State.HANGS)).isEqualTo(seconds(both, 0, 0, ClientLane.State.HANGS));
		assertThat(both.same()).extracting(Message::key).doesNotContain("card.same.outage");
		assertThat(both.cards().getLast().gains()).extracting(Message::key)
			.containsExactly("card.sooner-if-alive", "card.faster");
		assertThat(both.replay()).isNull();
	}

	@Test
	void aTimelineIsOnlyCalledMeasuredIfTheLabRanThatCluster() {
		assertThat(leaderBasis("")).hasSize(2).isSubsetOf("timeline.measured", "timeline.measured-earlier");
		for (String query : List.of("network=aws", "drivers=multi-host", "platform=ubuntu-24")) {
			assertThat(leaderBasis(query)).as(query).containsOnly("timeline.calculated");
		}
	}

	@Test
	void aDesignThatIsRuledOutNamesTheAnswer() {
		Comparison.Card buildable = compare("read-scaling=now").cards().getLast();
		assertThat(buildable.verdict().key()).isEqualTo("card.ruled-out");
		assertThat(buildable.because().english()).contains(Sentences.said("said.read-scaling.now"));
		assertThat(buildable.costs()).extracting(Message::key).contains("card.reads.leader");
		Comparison.Card impossible = compare("network=routed").cards().getLast();
		assertThat(impossible.because().english()).contains("one subnet", "a load balancer", "a host list");
		assertThat(impossible.timelines()).isEmpty();
	}

	@Test
	void haproxyIsNotSaidToKeepConnections() {
		assertThat(compare("failover-errors=not-tolerated").cards().getLast().because().english())
			.contains("breaks no more connections");
	}

	@Test
	void theWinnerSaysWhyAndAChosenDesignClaimsNoWin() {
		assertThat(compare("").cards().getFirst().because().key()).isEqualTo("row.decides.business-favours-full");
		assertThat(compare("network=aws&rto=45s").cards().getFirst().because().key()).isEqualTo("contest.outage.full");
		assertThat(DesignCards.of(ADVISOR.consult(Map.of(), Map.of("design", "simple")))
			.cards()
			.getFirst()
			.verdict()
			.key()).isEqualTo("card.yours");
	}

	private static List<String> leaderBasis(String query) {
		return compare(query).cards().stream().map((card) -> card.timelines().getFirst().basis().key()).toList();
	}

	private static double seconds(Comparison both, int card, int timeline, ClientLane.State state) {
		return both.cards()
			.get(card)
			.timelines()
			.get(timeline)
			.lane()
			.stretches()
			.stream()
			.filter((stretch) -> stretch.state() == state)
			.mapToDouble(ClientLane.Stretch::seconds)
			.sum();
	}

	private static Comparison compare(String query) {
		return DesignCards.of(ADVISOR.consult(Recommendations.answers(query), Map.of()));
	}

}
