package dev.pghaadvisor.report;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendations;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class BriefTests {

	private static final ReportWriter WRITER = new ReportWriter(Recommendations.ADVISOR);

	@Test
	void separatesProsFromCons() {
		Brief brief = brief(Map.of("criticality", "revenue", "failover-errors", "tolerated"));
		assertThat(brief.pros()).isNotEmpty().allMatch((reason) -> reason.effect().contains("full"));
		assertThat(brief.cons()).isNotEmpty().allMatch((reason) -> reason.effect().contains("simple"));
	}

	@Test
	void explainsOnlyProgramsThatTheClusterRuns() {
		assertThat(brief(Map.of("network", "aws")).terms("Patroni, HAProxy, Keepalived, PgBouncer and WAL"))
			.extracting((term) -> term.meaning().split(" ", 2)[0])
			.containsExactly("Patroni", "WAL");
	}

	@Test
	void listsUnsureAnswersAndRemainingTasksAsOpenDecisions() {
		Brief brief = brief(Map.of("rpo", "zero", "storage", "not-sure"));
		assertThat(brief.unconfirmed()).extracting(ReportView.GivenAnswer::id).containsExactlyInAnyOrder("storage");
		assertThat(brief.tasks()).extracting(ReportView.Notice::rule).contains("monitoring-by-hand");
		assertThat(brief.risks()).isNotEmpty().doesNotContainAnyElementsOf(brief.tasks());
		assertThat(brief.hardware()).singleElement().asString().contains("RAM");
	}

	@Test
	void theUnencryptedTrafficWarningIsVisibleWithoutClicking() {
		assertThat(brief(Map.of("backups", "own")).urgent()).isEmpty();
		assertThat(brief(Map.of("encryption", "plain", "backups", "own")).urgent()).singleElement()
			.asString()
			.contains("encrypted");
	}

	@Test
	void drawsEachHostOnceInEveryTestCase() {
		assertThat(Recommendations.ADVISOR.ruleBook().situations()).isNotEmpty().allSatisfy((situation) -> {
			Brief brief = brief(situation.answers());
			Drawing drawing = brief.drawing();
			assertThat(Stream.concat(drawing.tiers().stream().flatMap((tier) -> tier.nodes().stream()),
					Stream.concat(drawing.others().stream(), drawing.standby().stream())))
				.extracting((node) -> node.machine().name())
				.containsExactlyInAnyOrderElementsOf(
						brief.view().machines().stream().map(ReportView.Machine::name).toList());
		});
	}

	@Test
	void drawsTheBackupHostAndTheEntryPoint() {
		Brief brief = brief(Map.of("criticality", "internal", "backups", "host"));
		assertThat(brief.drawing().others()).extracting(Drawing.Node::job).isEqualTo(List.of("Backups"));
		assertThat(((ReportView) brief.view()).topology()).contains(">backup1<", "<desc id=\"topology-text\">");
		assertThat(brief.drawing().proxyOnDatabases()).isFalse();
		assertThat(brief(Map.of("read-scaling", "now")).drawing().proxyOnDatabases()).isTrue();
		assertThat(brief.drawing().entry()).isEqualTo("virtual IP 192.0.2.100");
		assertThat(brief(Map.of("network", "aws")).drawing().entry()).isEqualTo("load balancer");
	}

	@Test
	void aFailedLeaderCostsAVoteOnlyIfItRunsEtcd() {
		assertThat(brief(Map.of()).drawing().votesLeft()).isEqualTo(2);
		Drawing dedicated = brief(Map.of("layers", "separate")).drawing();
		assertThat(dedicated.votesLeft()).isEqualTo(dedicated.votes());
	}

	private static Brief brief(Map<String, String> answers) {
		return WRITER.view(Recommendations.ADVISOR.consult(answers, Map.of())).brief();
	}

}
